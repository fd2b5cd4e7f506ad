package safekit.node.admin.web.gateway;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.account.NewApiKey;
import safekit.api.cluster.InvitationCode;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.linux.concurrent.Deadline;
import safekit.node.admin.web.account.Tokens;
import safekit.node.local.Answer;

/**
 * Runs an action once per user and idempotency key, and repeats its answer for a retry. Keys are
 * kept for a day, or until newer ones displace them. Thread-safe.
 */
final class IdempotentActions {
    private static final Duration RETENTION = Duration.ofHours(24);
    private static final int MAX_KEY_LENGTH = 255;
    private static final int MAX_KEYS = 4096;
    private static final int MAX_ANSWER_BYTES = 64 << 10;
    private static final int MAX_TOTAL_BYTES = 4 << 20;
    private static final long POLL_MILLIS = 200;
    private static final Admission.Limit RETRIES = new Admission.Limit("repeated", 16, 0);

    /** After these answers nothing has run, and the client is expected to try again. */
    private static final Set<Code> RETRIABLE = Set.of(Code.BUSY, Code.NOT_ACCEPTED);

    private static final Set<Class<?>> SECRET = Set.of(NewApiKey.class, InvitationCode.class);

    /** Runs the action. It fails only if nothing was done. */
    interface Action {
        int run(Answer answer) throws CommandFailed, InterruptedException;
    }

    private final Admission admission;

    /** Oldest first. */
    private final LinkedHashMap<String, Entry> entries = new LinkedHashMap<>();

    private int totalBytes;

    IdempotentActions(Admission admission) {
        this.admission = admission;
    }

    int run(String user, String key, Arguments<?> arguments, Exchange exchange, Action action)
            throws CommandFailed, InterruptedException {
        if (key.length() > MAX_KEY_LENGTH) {
            throw CommandFailed.invalid(
                    "the idempotency key is longer than %d characters".formatted(MAX_KEY_LENGTH));
        }
        String id = hash(Stream.of(user, key));
        String request = hash(arguments.words().stream().sorted());
        while (true) {
            var mine = new Entry(request, !SECRET.contains(arguments.operation().resultType()));
            Entry first = claim(id, mine);
            if (first.equals(mine)) {
                return runFirst(id, mine, exchange, action);
            }
            if (!first.request.equals(request)) {
                throw new CommandFailed(
                                Code.KEY_REUSED, "the idempotency key was used for another request")
                        .advise("send a new key with each new request");
            }
            await(first, exchange);
            if (first.hasRun) {
                return first.replay(exchange.answer());
            }
        }
    }

    /** The lengths keep different lists from having the same hash. */
    private static String hash(Stream<String> texts) {
        return Tokens.hash(
                texts.map(text -> text.length() + ":" + text).collect(Collectors.joining()));
    }

    private synchronized Entry claim(String id, Entry mine) {
        var oldest = entries.values().iterator();
        while (oldest.hasNext()) {
            Entry entry = oldest.next();
            boolean expired = entry.expiry.hasPassed();
            if (!expired && entries.size() <= MAX_KEYS && totalBytes <= MAX_TOTAL_BYTES) {
                break;
            }
            if (entry.hasRun) {
                totalBytes -= entry.size();
                oldest.remove();
            }
        }
        return entries.computeIfAbsent(id, _ -> mine);
    }

    private int runFirst(String id, Entry entry, Exchange exchange, Action action)
            throws CommandFailed, InterruptedException {
        boolean hasRun = true;
        try {
            entry.exitCode = action.run(exchange.unabandonable(entry::record));
            hasRun = !entry.isRetriable();
            return entry.exitCode;
        } catch (CommandFailed | InterruptedException refused) {
            hasRun = false;
            throw refused;
        } finally {
            finish(id, entry, hasRun);
        }
    }

    private synchronized void finish(String id, Entry entry, boolean hasRun) {
        entry.hasRun = hasRun;
        if (hasRun) {
            totalBytes += entry.size();
        } else {
            entries.remove(id);
        }
        entry.done.countDown();
    }

    private void await(Entry first, Exchange exchange) throws CommandFailed, InterruptedException {
        try (var _ = admission.enter(RETRIES)) {
            while (!first.done.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                if (exchange.answer().isAbandoned()) {
                    throw new CommandFailed(Code.CANCELLED, "the client has gone");
                }
            }
        }
    }

    /** The first request with a key, and its answer. */
    private static final class Entry {
        private final String request;
        private final Deadline expiry = Deadline.after(RETENTION);
        private final boolean isRepeatable;
        private final CountDownLatch done = new CountDownLatch(1);
        private final ByteArrayOutputStream out = new ByteArrayOutputStream(0);
        private final ByteArrayOutputStream errors = new ByteArrayOutputStream(0);
        private boolean isComplete = true;
        private volatile boolean hasRun;
        private volatile int exitCode = 1;

        Entry(String request, boolean isRepeatable) {
            this.request = request;
            this.isRepeatable = isRepeatable;
        }

        synchronized void record(Output output) {
            byte[] bytes = output.bytes();
            ByteArrayOutputStream stream = output.stream() == 1 ? out : errors;
            boolean isProblem = output.stream() == 1 && output.text().startsWith("{\"problem\":");
            if (done.getCount() > 0
                    && (isRepeatable || isProblem)
                    && stream.size() + bytes.length <= MAX_ANSWER_BYTES) {
                stream.writeBytes(bytes);
            } else if (output.stream() == 1 && bytes.length > 0) {
                isComplete = false;
            }
        }

        synchronized boolean isRetriable() {
            String answer = out.toString(StandardCharsets.UTF_8);
            return RETRIABLE.stream()
                    .anyMatch(code -> answer.startsWith("{\"problem\":{\"code\":\"" + code + "\""));
        }

        synchronized int size() {
            return out.size() + errors.size();
        }

        int replay(Answer answer) throws CommandFailed {
            if (!isComplete) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "the request with this idempotency key has already run")
                        .because("its answer was not kept, because it is secret or too long");
            }
            answer.bytes(2, errors.toByteArray());
            answer.bytes(1, out.toByteArray());
            return exitCode;
        }
    }
}
