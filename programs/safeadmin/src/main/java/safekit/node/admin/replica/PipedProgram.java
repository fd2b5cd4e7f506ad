package safekit.node.admin.replica;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.config.ArchivePiece;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Threads;
import safekit.linux.process.OomProtection;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.restore.Programs;

/**
 * A program whose input or output is a recovery point's data.
 *
 * @param errors the beginning of its error output
 */
public record PipedProgram(Process process, Future<String> errors) implements AutoCloseable {
    private static final int PIECE_BYTES = 64 << 10;

    public static PipedProgram start(Path directory, List<String> command) throws IOException {
        Process process =
                new ProcessBuilder(OomProtection.unprotected(command))
                        .directory(directory.toFile())
                        .start();
        return new PipedProgram(
                process,
                Threads.call(
                        "errors of a program",
                        () -> {
                            byte[] first = process.getErrorStream().readNBytes(1000);
                            process.getErrorStream().transferTo(OutputStream.nullOutputStream());
                            return new String(first, StandardCharsets.UTF_8);
                        }));
    }

    public void awaitSuccess() throws IOException {
        if (process.onExit().join().exitValue() != 0) {
            try {
                throw new IOException(
                        Programs.oneLine(Deadline.after(Nodes.QUERY_TIMEOUT).await(errors)));
            } catch (ExecutionException | TimeoutException e) {
                throw new IOException("a program has failed", e);
            }
        }
    }

    /** Sends its output to the caller, and fails unless it succeeds. */
    public void sendOutput(Call call, Consumer<ArchivePiece> pieces)
            throws IOException, CommandFailed {
        InputStream output = process.getInputStream();
        for (byte[] piece = output.readNBytes(PIECE_BYTES);
                piece.length > 0;
                piece = output.readNBytes(PIECE_BYTES)) {
            if (call.isAbandoned()) {
                throw new CommandFailed(Code.CANCELLED, "the download was cancelled");
            }
            pieces.accept(new ArchivePiece(0, piece));
        }
        awaitSuccess();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
