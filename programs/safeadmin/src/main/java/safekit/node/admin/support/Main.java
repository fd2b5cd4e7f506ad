package safekit.node.admin.support;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import safekit.core.protocol.local.LocalMessage;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.operation.Dispatcher;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.home.Home;
import safekit.node.local.Answer;
import safekit.node.socket.HostNames;
import safekit.node.store.SqliteLibrary;

/**
 * The collector. Its arguments are SAFE and SAFEVAR. It reads one request from standard input,
 * answers on standard output, and ends early if its parent closes standard input.
 */
public final class Main {
    private static final System.Logger LOG = System.getLogger(Main.class.getName());
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final String SCRATCH = "safekit-collector";

    private Main() {}

    public static void main(String[] arguments) throws IOException {
        var home = new Home(Path.of(arguments[0]), Path.of(arguments[1]));
        HostNames.storeIn(home.cluster());
        var parent = new PipeChannel(System.in, new FileOutputStream(FileDescriptor.out), () -> {});
        if (!(parent.receive() instanceof LocalMessage.Request request)) {
            return;
        }
        Path scratch =
                Files.isWritable(MEMORY)
                        ? Files.createTempDirectory(MEMORY, SCRATCH)
                        : Files.createTempDirectory(SCRATCH);
        Runtime.getRuntime().addShutdownHook(Threads.unstarted("cleanup", () -> delete(scratch)));
        Threads.start("parent", () -> exitWith(parent));
        SqliteLibrary.prepare(scratch.resolve("native"));
        var handlers = new Handlers();
        new Collector(home, scratch).register(handlers);
        int code = Dispatcher.runDelegated(handlers, request, new Answer(parent, request::user));
        delete(scratch);
        parent.send(new LocalMessage.Exit(code));
    }

    private static void exitWith(PipeChannel parent) {
        try {
            LocalMessage _ = parent.receive();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "the pipe from the parent has failed: {0}", e);
        }
        System.exit(1);
    }

    /** Also ends the programs of tasks that have missed their deadline. */
    private static void delete(Path scratch) {
        ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
        try {
            FileTree.delete(scratch);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "{0} is not deleted: {1}", scratch, e);
        }
    }
}
