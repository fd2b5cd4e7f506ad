package safekit.node.admin.restore;

import java.io.IOException;
import java.nio.file.Path;
import safekit.api.CommandFailed;

/** An earlier state of a module's files. */
public interface RestoreSource {
    /** {@code backup} or {@code recovery point}. */
    String kind();

    String id();

    String time();

    /**
     * Writes the files below this empty directory, with their full paths.
     *
     * @param called the directory's name in messages
     */
    void download(Path target, Path called) throws IOException, CommandFailed;
}
