package safekit.node.admin.arbiter;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.LockOperations;
import safekit.api.cluster.LockReply;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.ha.protection.ArbiterLock;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.protection.LockRequest;
import safekit.core.ha.protection.StoredLock;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.file.DurableFile;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.disk.InPlaceFile;
import safekit.node.problem.ProblemBoard;

/**
 * Keeps the locks of the modules whose arbiter this node is. Each module has a file and a mutex of
 * its own, so a slow write delays no other module. Thread-safe.
 */
public final class LockStore {
    private static final System.Logger LOG = System.getLogger(LockStore.class.getName());

    /** Clients repeat their requests, so waiting threads would pile up behind a hanging disk. */
    private static final long BUSY_SECONDS = 2;

    /** An unchanged record is rewritten this often, so that a failed disk is noticed in time. */
    private static final long DISK_TEST_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** After this time without a request, a failure no longer concerns a running module. */
    private static final long FAILURE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Path directory;
    private final LongSupplier clock;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final SecureRandom random = new SecureRandom();

    private static final class Entry {
        final ReentrantLock mutex = new ReentrantLock();

        /** The record that is known to be on disk; null if the file has to be read. */
        @Nullable StoredLock durable;

        long writtenAt;
        volatile @Nullable Failure failure;
    }

    private record Failure(String why, long at) {}

    public LockStore(Path directory) {
        this(directory, System::nanoTime);
    }

    LockStore(Path directory, LongSupplier clock) {
        this.directory = directory;
        this.clock = clock;
    }

    public void register(Handlers handlers, ProblemBoard board) {
        board.addSource("the arbiter's locks", this::problems);
        handlers.add(LockOperations.LOCK, this::answer);
        handlers.addAction(LockOperations.FORGET, call -> forget(call.module()));
    }

    private LockReply answer(Call call) throws IOException, CommandFailed {
        return new LockReply(handle(call.module(), call.get(LockOperations.PAIR), request(call)));
    }

    private static LockRequest request(Call call) {
        return new LockRequest(
                LockRequest.Type.valueOf(call.get(LockOperations.TYPE)),
                Integer.parseInt(call.get(LockOperations.POSITION)),
                call.get(LockOperations.NUMBER),
                call.get(LockOperations.EPOCH),
                new LockRequest.Steps(
                        Objects.requireNonNullElse(call.find(LockOperations.STEPS), 0L),
                        Objects.requireNonNullElse(call.find(LockOperations.PEER_STEPS), 0L),
                        call.has(LockOperations.VERIFIED)));
    }

    /** Applies the request. When this returns, the record that the answer reports is on disk. */
    LockAnswer handle(String module, String pair, LockRequest request)
            throws IOException, CommandFailed {
        if (LongStream.of(request.number(), request.steps().own(), request.steps().peer())
                .anyMatch(number -> number < 0 || number >= StoredLock.NUMBER_LIMIT)) {
            throw CommandFailed.invalid("a number of the request is out of range");
        }
        Entry entry = enter(module);
        try {
            StoredLock durable = entry.durable;
            StoredLock before = durable == null ? load(module) : durable;
            entry.durable = null; // After a failed write, the file may hold either record.
            boolean fits = before != null && before.pair().equals(pair);
            ArbiterLock lock =
                    before != null && fits
                            ? before.lock()
                            : ArbiterLock.fresh(random.nextLong(1, StoredLock.NUMBER_LIMIT));
            ArbiterLock.Step step = lock.handle(request);
            var next = new StoredLock(pair, step.next());
            if (!next.equals(durable) || clock.getAsLong() - entry.writtenAt >= DISK_TEST_NANOS) {
                write(module, next);
                entry.writtenAt = clock.getAsLong();
            }
            entry.durable = next;
            entry.failure = null;
            if (!fits) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "arbiter of {0}: created a new lock, which is granted only after both nodes ({1}) have released it",
                        module,
                        pair);
            }
            return step.answer();
        } catch (IOException failed) {
            entry.failure = new Failure(String.valueOf(failed.getMessage()), clock.getAsLong());
            throw new IOException("it cannot store the lock: " + failed.getMessage(), failed);
        } finally {
            entry.mutex.unlock();
        }
    }

    /**
     * Overwrites the record, which needs no free space. A write that is torn by a power loss gives
     * a damaged file and so a new record, which is safe.
     */
    private void write(String module, StoredLock lock) throws IOException {
        byte[] bytes = lock.bytes();
        Path file = directory.resolve(module);
        if (Files.exists(file) && Files.size(file) != bytes.length) {
            DurableFile.writePrivately(file, bytes); // It was damaged, or of version 1.
        }
        try (InPlaceFile open = InPlaceFile.open(file, () -> bytes)) {
            open.write(0, bytes);
        }
    }

    /** The modules whose lock this node has just failed to store. */
    List<Problem> problems() {
        var problems = new ArrayList<Problem>();
        entries.forEach((module, entry) -> {
            Failure failure = entry.failure;
            if (failure != null && clock.getAsLong() - failure.at() < FAILURE_NANOS) {
                problems.add(cannotStore(module, failure.why()));
            }
        });
        return problems;
    }

    private Problem cannotStore(String module, String why) {
        return ProblemCode.ARBITER_CANNOT_WRITE
                .here()
                .about(module)
                .with("error", why)
                .with("directory", directory)
                .fixedBy("df -h " + directory.getParent());
    }

    /** Deletes the module's record. The next request creates a new one. */
    void forget(String module) throws IOException, CommandFailed {
        Entry entry = enter(module);
        try {
            entry.durable = null;
            entry.failure = null;
            if (Files.deleteIfExists(directory.resolve(module))) {
                DurableFile.syncDirectory(directory);
            }
        } finally {
            entry.mutex.unlock();
        }
    }

    /** Returns the module's entry with its mutex locked. */
    private Entry enter(String module) throws IOException, CommandFailed {
        if (!Modules.isName(module)) {
            throw CommandFailed.invalid("'%s' is not a module name".formatted(module));
        }
        Entry entry = entries.computeIfAbsent(module, _ -> new Entry());
        if (Interrupts.orFail(
                "the lock of " + module,
                () -> entry.mutex.tryLock(BUSY_SECONDS, TimeUnit.SECONDS))) {
            return entry;
        }
        throw new CommandFailed(Code.BUSY, "a write to %s hangs".formatted(directory));
    }

    /** Null if the file is missing or damaged. */
    private @Nullable StoredLock load(String module) throws IOException {
        Path file = directory.resolve(module);
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (NoSuchFileException missing) {
            return null;
        }
        // The last writer may have ended between its rename and the sync of the directory.
        DurableFile.syncDirectory(directory);
        StoredLock stored = StoredLock.parse(new String(bytes, StandardCharsets.UTF_8));
        if (stored == null) {
            LOG.log(System.Logger.Level.WARNING, "arbiter of {0}: {1} is damaged", module, file);
        }
        return stored;
    }
}
