package safekit.node.admin.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import safekit.core.config.module.replication.Image;
import safekit.linux.file.PinnedPath;
import safekit.linux.fuse.CopyOnWriteView;
import safekit.linux.process.Program;
import safekit.node.admin.platform.OwnJava;
import safekit.node.admin.restore.Programs;
import safekit.node.home.Home;

/**
 * Lets a command open an image in a backup without downloading all of it. The script {@code
 * backup-mount} shows the backup, and this process adds a writable view, because the image's
 * journal must be replayed. It never cleans up: the script's namespaces end with it.
 *
 * @param top an empty directory that only root can enter
 */
record BackupImage(Path top) {
    /** The command finds the image's directory below this one. */
    Path view() {
        return top.resolve("view");
    }

    List<String> around(Home home, Snapshot backup, String directory, List<String> command) {
        var arguments = new ArrayList<>(List.of(top.toString(), directory));
        arguments.addAll(command);
        String script = home.bin().resolve("backup-mount").toString();
        var whole = new ArrayList<>(List.of(script, backup.id(), top.toString()));
        whole.addAll(OwnJava.command(BackupImage.class, arguments));
        return whole;
    }

    public static void main(String[] arguments) throws IOException {
        // The command would wait forever for a view whose thread has died.
        Thread.setDefaultUncaughtExceptionHandler((_, error) -> {
            System.err.println(error);
            Runtime.getRuntime().halt(1);
        });
        List<String> command = List.of(arguments).subList(2, arguments.length);
        Runtime.getRuntime()
                .halt(new BackupImage(Path.of(arguments[0])).run(arguments[1], command));
    }

    private int run(String directory, List<String> command) throws IOException {
        // restic knows a file by its handle only while it is open.
        try (PinnedPath saved = PinnedPath.open(Path.of(top.toString(), "backup", directory));
                var _ = saved.resolve(Path.of(Image.FILE))) {
            var _ =
                    CopyOnWriteView.mount(
                            saved,
                            0,
                            Files.createDirectory(top.resolve("scratch")),
                            Files.createDirectories(Path.of(view().toString(), directory)));
            Program.Result result = Program.of(command).run(Programs.UNLIMITED);
            System.err.print(result.stderr().tail());
            return result.code();
        }
    }
}
