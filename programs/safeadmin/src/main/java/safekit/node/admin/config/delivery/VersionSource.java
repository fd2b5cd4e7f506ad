package safekit.node.admin.config.delivery;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.catalog.DeliveryOperations;
import safekit.api.config.DeliveryCopy;
import safekit.api.config.DeliveryOutcome;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.link.NodeClient;
import safekit.node.admin.platform.link.NodeSession;

/** Asks another node about its version of a module's configuration. */
record VersionSource(NodeSession.Opener sessions, String node, String module) {
    /** A node can be online and yet not answer, for example because its disk hangs. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    DeliveryOutcome outcome() throws IOException, CommandFailed {
        var reply = new StringBuilder();
        try (NodeSession session = open()) {
            Request request = request(DeliveryOperations.OUTCOME);
            int code = session.ask(request, each -> reply.append(each.text()));
            DeliveryOutcome outcome = DeliveryOutcome.parse(code, reply.toString());
            if (outcome == null) {
                throw refusal(reply.toString().strip());
            }
            return outcome;
        }
    }

    /** Downloads the version into this directory. The caller deletes its archive. */
    ConfigVersions.Stored download(Path directory) throws IOException, CommandFailed {
        Path reply =
                Files.createTempFile(FileTree.createPrivateDirectory(directory), module, ".reply");
        try {
            int code;
            try (NodeSession session = open();
                    OutputStream out = Files.newOutputStream(reply)) {
                code = session.ask(request(DeliveryOperations.COPY), each -> write(out, each));
            }
            try (BufferedReader lines = Files.newBufferedReader(reply)) {
                if (code != 0) {
                    throw refusal(line(lines));
                }
                return read(lines, directory);
            }
        } finally {
            Files.delete(reply);
        }
    }

    private ConfigVersions.Stored read(BufferedReader lines, Path directory) throws IOException {
        var first = new ArrayList<String>();
        while (first.size() < DeliveryCopy.Header.LINES) {
            first.add(line(lines));
        }
        DeliveryCopy.Header header = DeliveryCopy.Header.parse(first);
        if (header == null) {
            throw new IOException("the reply of " + node + " has an invalid header");
        }
        Path archive = Files.createTempFile(directory, module, ".missed");
        try (OutputStream out = Files.newOutputStream(archive)) {
            for (String each = lines.readLine(); each != null; each = lines.readLine()) {
                out.write(Base64.getDecoder().decode(each));
            }
        }
        return new ConfigVersions.Stored(
                header.version(),
                header.nodes(),
                UsedVariables.parse(header.variables()),
                new Delivery.Content(header.id(), archive, header.key(), false));
    }

    private Request request(Operation<?> operation) {
        return NodeClient.request(operation.forModule(module));
    }

    private CommandFailed refusal(String reply) {
        return new CommandFailed(Code.FAILED, node + " says").because(reply);
    }

    /** Opens a session that is closed after the timeout. */
    private NodeSession open() throws CommandFailed {
        return sessions.open(node).abortOn(NodeClient.after(TIMEOUT));
    }

    private static String line(BufferedReader lines) throws IOException {
        String line = lines.readLine();
        if (line == null) {
            throw new IOException("the answer ends too early");
        }
        return line;
    }

    private static void write(OutputStream out, Output output) {
        try {
            out.write(output.bytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
