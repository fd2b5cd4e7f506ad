package safekit.node.admin.mail;

import static java.lang.System.Logger.Level.WARNING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ServiceOperations;
import safekit.core.config.init.SendmailArguments;
import safekit.core.diagnostics.problem.Problem;
import safekit.linux.file.PinnedPath;
import safekit.linux.process.Program;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.disk.PrivateFile;
import safekit.node.problem.ProblemBoard;

/**
 * Hands the mails that the wrapper of SAFEBIN/local-mail has queued to the mail server on the
 * primary. Every account can write to that queue, so a mail is sent as the owner of its file.
 */
public final class LocalMailFeature implements Feature {
    private static final System.Logger LOG = System.getLogger(LocalMailFeature.class.getName());
    private static final Path SPOOL = Path.of("/var/spool/safekit-mail");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_BYTES = 16 << 20;
    private static final int CHUNK_BYTES = 256 << 10;

    private final DaemonContext context;
    private final ProblemBoard board;

    /** Only one thread of the board uses it. */
    private String lastFailure = "";

    public LocalMailFeature(DaemonContext context, ProblemBoard board) {
        this.context = context;
        this.board = board;
    }

    @Override
    public void register(Handlers handlers) {
        handlers.addAction(ServiceOperations.RECEIVE_MAIL, this::receive);
    }

    @Override
    public void start() {
        board.addSource("the local mail", this::passAll);
    }

    /** Mail waits only while there is no primary, which status reports. */
    private List<Problem> passAll() throws IOException {
        for (String module : context.modules().configured()) {
            try {
                for (Path file : OptionalFiles.list(SPOOL.resolve(module), "mail.*")) {
                    pass(module, file);
                    lastFailure = "";
                }
            } catch (IOException | CommandFailed e) {
                if (!e.toString().equals(lastFailure)) {
                    LOG.log(WARNING, "the local mail waits for {0}: {1}", module, e.getMessage());
                }
                lastFailure = e.toString();
            }
        }
        return List.of();
    }

    private void pass(String module, Path file) throws IOException, CommandFailed {
        String refusal = "it is no regular file";
        if (Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            try (PinnedPath mail = PinnedPath.open(file)) {
                String sender = Files.getOwner(mail.path()).getName();
                byte[] content = mail.read(MAX_BYTES);
                refusal =
                        context.states().of(module).state().serves()
                                ? send(sender, content)
                                : forward(module, sender, content);
            }
        }
        if (refusal.isBlank()) {
            Files.delete(file);
        } else {
            Path kept = file.resolveSibling("refused." + UUID.randomUUID());
            Files.move(file, kept);
            LOG.log(WARNING, "the local mail in {0} was refused: {1}", kept, refusal.strip());
        }
    }

    private String forward(String module, String sender, byte[] content)
            throws IOException, CommandFailed {
        Optional<String> peer = context.nodes().peerOf(context.modules().home(module));
        if (peer.isEmpty()) {
            throw new CommandFailed(Code.UNREACHABLE, "it has no other node");
        }
        var request = ServiceOperations.RECEIVE_MAIL.forModule(module);
        for (int at = 0; at < content.length; at += CHUNK_BYTES) {
            byte[] chunk =
                    Arrays.copyOfRange(content, at, Math.min(content.length, at + CHUNK_BYTES));
            var part =
                    request.with(ServiceOperations.OFFSET, at).with(ServiceOperations.CHUNK, chunk);
            String _ = context.client().run(peer.get(), part, TIMEOUT);
        }
        var end =
                request.with(ServiceOperations.OFFSET, content.length)
                        .with(ServiceOperations.SENDER, sender);
        return context.client().run(peer.get(), end, TIMEOUT.multipliedBy(2));
    }

    /** The request that names the sender ends the transfer. Its output is the refusal, if any. */
    private void receive(Call call) throws IOException, CommandFailed {
        Path file = context.configured(call).userVar().resolve("mail.received");
        int offset = call.get(ServiceOperations.OFFSET);
        if (offset == 0) {
            Files.deleteIfExists(file);
        }
        if (!context.states().of(call.module()).state().serves()) {
            throw new CommandFailed(Code.CONFLICT, "the other node is not primary");
        }
        PrivateFile.ensure(file);
        CommandFailed.require(
                Files.size(file) == offset && offset <= MAX_BYTES, "a part of the mail is missing");
        if (call.has(ServiceOperations.CHUNK)) {
            Files.write(file, call.get(ServiceOperations.CHUNK), StandardOpenOption.APPEND);
            return;
        }
        byte[] content = Files.readAllBytes(file);
        Files.delete(file);
        String refusal = send(call.text(ServiceOperations.SENDER), content);
        if (!refusal.isEmpty()) {
            call.step(refusal);
        }
    }

    /** Returns why the mail is refused for good, or an empty text. Fails if it can be repeated. */
    private static String send(String sender, byte[] content) throws IOException {
        var words = new ArrayList<String>();
        int count = 0;
        int start = 0;
        for (int at = 0;
                at < Math.min(content.length, CHUNK_BYTES) && words.size() <= count;
                at++) {
            if (content[at] == 0) {
                words.add(new String(content, start, at - start, UTF_8));
                count =
                        words.getFirst().matches("\\d{1,4}")
                                ? Integer.parseInt(words.getFirst())
                                : -1;
                start = at + 1;
            }
        }
        if (words.isEmpty() || words.size() != count + 1) {
            return "sendmail has not written it";
        }
        boolean isKnown = Program.of("id", "--", sender).run(TIMEOUT).succeeded();
        String account = isKnown && !sender.matches("\\d+") ? sender : "nobody";
        Program.Result result =
                Program.of("runuser", "-u", account, "--", "/usr/sbin/sendmail")
                        .arguments(SendmailArguments.allowed(words.subList(1, words.size())))
                        .withoutOomProtection()
                        .withoutVariables(name -> !name.equals("PATH"))
                        .directory(Path.of("/"))
                        .input(Arrays.copyOfRange(content, start, content.length))
                        .run(TIMEOUT);
        String failure = "sendmail has ended with %d: %s".formatted(result.code(), result.errors());
        if (result.killed()) {
            throw new IOException(failure);
        }
        return result.succeeded() ? "" : failure;
    }
}
