package safekit.node.admin.arbiter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ArbiterOperations;
import safekit.core.base.BucketUrl;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.BucketArguments;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.bucket.Bucket;
import safekit.node.bucket.BucketAccess;
import safekit.node.bucket.LockLocation;
import safekit.node.home.Home;
import safekit.node.problem.ProblemBoard;

/**
 * Sets up buckets as arbiters. Their credentials are shared entries, so a node that was off or was
 * replaced gets them too. Thread-safe.
 */
public record Buckets(Home home, SharedEntries entries) {
    public void register(Handlers handlers) {
        handlers.addAction(ArbiterOperations.READ_BUCKET, this::read);
        handlers.addAction(ArbiterOperations.TEST_BUCKET, new TrialPeer.Server()::answer);
    }

    /** Keeps the file for the module processes up to date. */
    public void start(ProblemBoard board) {
        entries.addListener(board::refreshSoon);
        board.addSource(
                "the credentials of buckets",
                () -> {
                    writeFile();
                    return List.of();
                });
    }

    /**
     * Tests the bucket, stores its credentials, and checks that the nodes can use them.
     *
     * @param isNew false if the bucket is the module's arbiter already. Then the lock is kept, and
     *     the other node may be down
     */
    public void prepare(
            String module,
            BucketUrl url,
            boolean isNew,
            List<String> pair,
            NodeSession.Opener sessions,
            Call call)
            throws IOException, CommandFailed {
        Map<String, String> _ = entries.exchangeWithAll();
        writeFile();
        LockLocation stored = LockLocation.find(home, module, url.toString());
        BucketAccess access =
                BucketArguments.access(
                        call, stored == null ? BucketAccess.DEFAULTS : stored.access());
        boolean unquotedEtags;
        try (var trial = new StoreTrial(url, access, Bucket.Throttled.PAUSE)) {
            trial.testConditions();
            unquotedEtags = trial.needsUnquotedEtags();
            try (TrialPeer peer = joinTrial(trial, isNew, pair, sessions, call)) {
                trial.testConcurrency(peer);
            }
            trial.report(call);
        } catch (IOException e) {
            throw new CommandFailed(Code.FAILED, url + " cannot be an arbiter")
                    .because(String.valueOf(e.getMessage()));
        }
        // A record that was out of use for some time is outdated, so it must never be used again.
        String id =
                !isNew && stored != null && stored.access().server().equals(access.server())
                        ? stored.id()
                        : UUID.randomUUID().toString();
        entries.put(
                key(module, url.toString()),
                new LockLocation(module, url, id, access, unquotedEtags).line());
        checkCredentialsArrive(module, url, isNew, pair, sessions, call);
    }

    /** Null if the test may continue without the other node. */
    private static @Nullable TrialPeer joinTrial(
            StoreTrial trial,
            boolean isNew,
            List<String> pair,
            NodeSession.Opener sessions,
            Call call)
            throws IOException, CommandFailed {
        String node = sessions.isHere(pair.getFirst()) ? pair.getLast() : pair.getFirst();
        try {
            return TrialPeer.open(node, sessions.open(node), trial.scratch(), call);
        } catch (CommandFailed e) {
            if (isNew) {
                throw cannotUse(node, trial.scratch().url(), e);
            }
            call.warn(
                    "Warning: the store was tested from this node only, so a store with several active sites would not be detected. Repeat this command when %s can reach the store"
                            .formatted(node));
            return null;
        }
    }

    private void checkCredentialsArrive(
            String module,
            BucketUrl url,
            boolean isNew,
            List<String> pair,
            NodeSession.Opener sessions,
            Call call)
            throws IOException, CommandFailed {
        Map<String, String> missed = entries.exchangeWithAll();
        var read =
                ArbiterOperations.READ_BUCKET
                        .forModule(module)
                        .with(ArbiterOperations.NODE, url.toString());
        for (String node : pair) {
            try (NodeSession session = sessions.open(node)) {
                if (missed.containsKey(node)) {
                    throw new CommandFailed(Code.UNREACHABLE, missed.get(node));
                }
                String _ = session.call(call.request(read));
            } catch (CommandFailed e) {
                CommandFailed failed = cannotUse(node, url, e);
                if (isNew) {
                    throw failed;
                }
                call.warnWithLabel(failed.sentence());
            }
        }
    }

    private static CommandFailed cannotUse(String node, BucketUrl url, CommandFailed cause) {
        return new CommandFailed(Code.FAILED, "%s cannot use %s".formatted(node, url))
                .because(cause.sentence());
    }

    /** Removes the module's credentials, except those for this arbiter. */
    public void keepOnly(String module, String arbiter) throws IOException {
        if (!Files.exists(LockLocation.file(home))) {
            return;
        }
        for (String key : entries.all().keySet()) {
            if (key.startsWith(key(module, "")) && !key.equals(key(module, arbiter))) {
                entries.put(key, null);
            }
        }
    }

    private static String key(String module, String url) {
        return SharedTargets.BUCKET + module + "/" + url;
    }

    private void read(Call call) throws IOException {
        writeFile();
        LockLocation lock =
                LockLocation.required(home, call.module(), call.get(ArbiterOperations.NODE));
        try (var bucket = new Bucket(lock.url(), lock.access(), StoreTrial.TIMEOUT)) {
            var _ = bucket.get(lock.objectName());
        }
    }

    private synchronized void writeFile() throws IOException {
        if (!entries.isReadable()) {
            return; // Status reports that, and the file has the last known credentials.
        }
        String text =
                entries.all().entrySet().stream()
                        .filter(each -> each.getKey().startsWith(SharedTargets.BUCKET))
                        .map(each -> each.getValue() + "\n")
                        .collect(Collectors.joining());
        Path file = LockLocation.file(home);
        if (!text.equals(Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "")) {
            DurableFile.writePrivately(file, text.getBytes(UTF_8));
        }
    }
}
