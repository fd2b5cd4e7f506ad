package safekit.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.List;
import safekit.api.Operation;
import safekit.api.catalog.SupportOperations;
import safekit.core.protocol.local.BadLocalMessage;
import safekit.core.protocol.local.LocalCodec;
import safekit.core.protocol.local.LocalDecoder;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Request;

/**
 * Runs {@code dump}, {@code snapshot} and {@code logsave} without safeadmin, which may be the thing
 * that is broken. The collector process answers on its standard output as safeadmin does on its
 * socket. Nothing waits for it to end, because it cannot end while a thread hangs on a disk.
 */
final class Collector {
    private Collector() {}

    /** Only root can read the files, so other users need safeadmin to start the collector. */
    static boolean runs(Operation<?> operation, List<String> arguments) {
        return SupportOperations.IN_COLLECTOR.stream()
                        .anyMatch(each -> each.name().equals(operation.name()))
                && OnNodes.option(arguments).isEmpty()
                && "root".equals(System.getProperty("user.name"));
    }

    /** Returns the exit code. */
    static int run(Path safe, Path var, Request request) throws IOException {
        String program = safe.resolve("private/bin/collector").toString();
        Process process =
                new ProcessBuilder(program, safe.toString(), var.toAbsolutePath().toString())
                        .start();
        try (OutputStream requests = process.getOutputStream()) {
            Channels.newChannel(requests).write(LocalCodec.encode(request));
            requests.flush();
            return relay(process);
        } catch (BadLocalMessage e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static int relay(Process process) throws IOException, BadLocalMessage {
        InputStream answers = process.getInputStream();
        var decoder = new LocalDecoder();
        byte[] buffer = new byte[65_536];
        for (int count = answers.read(buffer); count >= 0; count = answers.read(buffer)) {
            decoder.add(ByteBuffer.wrap(buffer, 0, count));
            for (LocalMessage next = decoder.next(); next != null; next = decoder.next()) {
                if (next instanceof LocalMessage.Output output) {
                    Client.print(
                            output.bytes(), output.stream() == 1 ? Terminal.OUT : Terminal.ERR);
                } else if (next instanceof LocalMessage.Exit exit) {
                    return exit.code();
                }
            }
        }
        process.getErrorStream().transferTo(Terminal.ERR);
        throw new IOException("the collector ended before its answer");
    }
}
