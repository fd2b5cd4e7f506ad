package safekit.node.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import safekit.linux.file.FileTree;
import safekit.linux.file.SpaceReserve;

/**
 * Tells SQLite where its native code is. An installation has it beside its jars. Elsewhere SQLite
 * unpacks it into a directory of this process alone: in /tmp others could write, and the code would
 * stay there.
 */
public final class SqliteLibrary {
    private static final String NAME = "libsqlitejdbc.so";

    private SqliteLibrary() {}

    /**
     * Tells SQLite where to find or unpack its native code. Call it before the first database is
     * opened.
     *
     * @param own the directory of this process; what an earlier one left there is removed
     */
    public static void prepare(Path own) throws IOException {
        FileTree.delete(own);
        String firstJar = System.getProperty("java.class.path", "").split(":", 2)[0];
        Path installed = Path.of(firstJar).toAbsolutePath().resolveSibling(NAME);
        if (Files.isReadable(installed)) {
            System.setProperty("org.sqlite.lib.path", FileTree.parent(installed).toString());
            System.setProperty("org.sqlite.lib.name", NAME);
        }
        SpaceReserve.write(own, () -> Files.createDirectories(own));
        System.setProperty("org.sqlite.tmpdir", own.toString());
    }
}
