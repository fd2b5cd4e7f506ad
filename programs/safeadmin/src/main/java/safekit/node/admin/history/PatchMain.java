package safekit.node.admin.history;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import safekit.replication.patch.PatchSize;
import safekit.replication.patch.PointComparison;

/** Compares two recovery points in a process of its own, whose memory grows with their files. */
public final class PatchMain {
    static final String MEASURE = "measure";
    static final String WRITE = "write";

    private PatchMain() {}

    /**
     * The arguments are the action, the trees of the current and the wanted point, and the
     * replicated directories. It prints the numbers of files and bytes, or the patch.
     */
    public static void main(String[] arguments) {
        boolean writes = arguments[0].equals(WRITE);
        try {
            PatchSize size =
                    PointComparison.compare(
                            Path.of(arguments[1]),
                            Path.of(arguments[2]),
                            List.of(arguments).subList(3, arguments.length),
                            writes ? new FileOutputStream(FileDescriptor.out) : null);
            if (!writes) {
                System.out.println(size.files() + " " + size.bytes());
            }
        } catch (IOException e) {
            System.err.println(e.getMessage());
            Runtime.getRuntime().halt(1);
        }
    }
}
