package safekit.node.admin.arbiter;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.LockOperations;
import safekit.api.cluster.LockReply;
import safekit.core.protection.ArbiterLock;
import safekit.core.protection.LockAnswer;
import safekit.core.protection.LockRequest;
import safekit.node.admin.install.Modules;
import safekit.node.admin.operation.Call;
import safekit.node.admin.operation.Handlers;
import safekit.node.disk.DurableFile;

/**
 * Keeps the locks of the modules whose arbiter this node is. Each module has a file and a mutex of
 * its own, so a slow write delays no other module. Thread-safe.
 */
public final class LockStore {
    private static final System.Logger LOG = System.getLogger(LockStore.class.getName());

    /** Clients repeat their requests, so waiting threads would pile up behind a hanging disk. */
    private static final long BUSY_SECONDS = 2;

    /** Epochs and request numbers have at most 18 digits. */
    private static final long NUMBER_LIMIT = 1_000_000_000_000_000_000L;

    private final Path directory;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final SecureRandom random = new SecureRandom();

    private static final class Entry {
        final ReentrantLock mutex = new ReentrantLock();

        /** The record that is known to be on disk; null if the file has to be read. */
        @Nullable StoredLock durable;
    }

    public LockStore(Path directory) {
        this.directory = directory;
    }

    public void register(Handlers handlers) {
        handlers.add(
                LockOperations.LOCK,
                call ->
                        new LockReply(
                                handle(
                                        call.module(),
                                        call.get(LockOperations.PAIR),
                                        request(call))));
        handlers.addAction(LockOperations.FORGET, call -> forget(call.module()));
    }

    private static LockRequest request(Call call) {
        return new LockRequest(
                LockRequest.Type.valueOf(call.get(LockOperations.TYPE)),
                Integer.parseInt(call.get(LockOperations.POSITION)),
                call.get(LockOperations.NUMBER),
                call.get(LockOperations.EPOCH));
    }

    /** Applies the request. When this returns, the record that the answer reports is on disk. */
    LockAnswer handle(String module, String pair, LockRequest request)
            throws IOException, CommandFailed {
        if (request.number() < 0 || request.number() >= NUMBER_LIMIT) {
            throw new CommandFailed(Code.INVALID_ARGUMENT, "the request number is out of range");
        }
        Entry entry = enter(module);
        try {
            StoredLock before = entry.durable == null ? load(module) : entry.durable;
            entry.durable = null; // After a failed write, the file may hold either record.
            boolean fits = before != null && before.pair().equals(pair);
            ArbiterLock lock =
                    before != null && fits
                            ? before.lock()
                            : ArbiterLock.fresh(random.nextLong(1, NUMBER_LIMIT));
            ArbiterLock.Step step = lock.handle(request);
            var next = new StoredLock(pair, step.next());
            if (!next.equals(before)) {
                DurableFile.write(directory.resolve(module), next.text());
            }
            entry.durable = next;
            if (!fits) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "arbiter of {0}: created a new lock, which is granted only after both nodes ({1}) have released it",
                        module,
                        pair);
            }
            return step.answer();
        } finally {
            entry.mutex.unlock();
        }
    }

    /** Deletes the module's record. The next request creates a new one. */
    void forget(String module) throws IOException, CommandFailed {
        Entry entry = enter(module);
        try {
            entry.durable = null;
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
            throw new CommandFailed(
                    Code.INVALID_ARGUMENT, "'%s' is not a module name".formatted(module));
        }
        Entry entry = entries.computeIfAbsent(module, _ -> new Entry());
        try {
            if (entry.mutex.tryLock(BUSY_SECONDS, TimeUnit.SECONDS)) {
                return entry;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("safeadmin is shutting down");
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
