package safekit.replication.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import safekit.core.protocol.bytes.Refused;
import safekit.core.replication.ExtentLog;
import safekit.core.replication.Extents;
import safekit.core.replication.LogRecord;
import safekit.linux.file.CopyOnWrite;
import safekit.linux.file.DurableFile;
import safekit.linux.file.SpaceReserve;

/**
 * Reads and writes the extent logs of a module, in files named {@code log-N}. One log at a time is
 * open for appending, and each append is durable. Not thread-safe.
 *
 * <p>A full disk does no harm. Obsolete files are kept as {@code spare-N} for later logs, and a log
 * that cannot grow records "everything may differ" in space that it reserves for this. A log
 * without any space is an empty file, which has the same meaning. Writes that still need space use
 * the {@link SpaceReserve}.
 */
public final class ExtentFiles {
    /** A log with more records than this says "everything" instead. */
    public static final int MAX_RECORDS = 200_000;

    /** Bytes by which a log grows. */
    private static final int GROWTH_BYTES = 64 << 10;

    /** How many spare files are kept, so that as many logs can begin on a full disk. */
    private static final int SPARES = 4;

    private static final List<LogRecord> EVERYTHING = List.of(new LogRecord.Everything());

    /** The most bytes needed to append the record that says "everything may differ". */
    private static final int RESERVED_BYTES = 64;

    private static final int BATCH = (ExtentLog.BATCH_MAX - 64) / ExtentLog.MAX_RECORD_BYTES;

    private final Path directory;
    private final int extentSize;
    private Optional<FileChannel> channel = Optional.empty();
    private int log;
    private int sequence;
    private long end;

    /** The size of the open log's file, including the preallocated part. */
    private long capacity;

    public ExtentFiles(Path directory, int extentSize) throws IOException {
        this.directory = directory;
        this.extentSize = extentSize;
        SpaceReserve.write(directory, () -> Files.createDirectories(directory));
        CopyOnWrite.disable(directory);
        Files.deleteIfExists(replaced());
        for (Path spare : spares()) {
            // The file was copied here, or truncated by a full disk.
            if (!isOverwritable(spare)) {
                Files.delete(spare);
            }
        }
        try {
            for (int number = spares().size(); number < SPARES; number++) {
                Files.write(freeSpareName(), new byte[GROWTH_BYTES]);
            }
        } catch (IOException full) {
            return; // If the disk is still full when a log begins, that is handled then.
        }
    }

    /** Whether there is a log with this number. */
    public boolean exists(int number) {
        return Files.exists(file(number));
    }

    /** Reads a log. If it is missing, damaged or not ours, the answer is "everything". */
    public Extents read(int number) throws IOException {
        if (!exists(number)) {
            return everything();
        }
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file(number)));
        try {
            return ofSize(ExtentLog.read(bytes, MAX_RECORDS), extentSize);
        } catch (Refused refused) {
            return everything();
        }
    }

    /** Writes records in the format of a log file, to send them. */
    public static byte[] encode(List<LogRecord> records, int extentSize) {
        int batches = records.size() / BATCH + 1;
        ByteBuffer out =
                ByteBuffer.allocate(
                        ExtentLog.HEADER
                                + batches * 64
                                + records.size() * ExtentLog.MAX_RECORD_BYTES);
        ExtentLog.header(out, new ExtentLog.Header(0, extentSize, 0));
        int sequence = 1;
        for (int from = 0; from < records.size(); from += BATCH) {
            int to = Math.min(records.size(), from + BATCH);
            ExtentLog.batch(out, 0, sequence++, records.subList(from, to));
        }
        byte[] bytes = new byte[out.position()];
        out.get(0, bytes);
        return bytes;
    }

    /** The records of a log, if its extents have this size; else "everything". */
    public static Extents ofSize(ExtentLog.Contents contents, int extentSize) {
        boolean same = contents.header().extentSize() == extentSize;
        return same ? contents.extents() : everything();
    }

    public static Extents everything() {
        var all = new Extents();
        all.addEverything();
        return all;
    }

    /**
     * Atomically creates a durable log with these records, and appends to it from now on.
     *
     * @return what is durable, as for {@link #append}
     */
    public List<LogRecord> begin(int number, List<LogRecord> records) throws IOException {
        close();
        Path fresh = directory.resolve("log.new");
        for (Path spare : spares().stream().limit(1).toList()) {
            rename(spare, fresh);
        }
        FileChannel created =
                SpaceReserve.create(
                        fresh,
                        () ->
                                FileChannel.open(
                                        fresh,
                                        StandardOpenOption.CREATE,
                                        StandardOpenOption.READ,
                                        StandardOpenOption.WRITE,
                                        StandardOpenOption.DSYNC));
        channel = Optional.of(created);
        log = number;
        sequence = 1;
        format(created);
        List<LogRecord> durable = append(records);
        publish(fresh, number);
        return durable;
    }

    /** Writes the header and zeros. Empties the file if the disk is too full for that. */
    private void format(FileChannel created) throws IOException {
        created.truncate(GROWTH_BYTES);
        capacity = GROWTH_BYTES;
        end = ExtentLog.HEADER;
        ByteBuffer out = ByteBuffer.allocate(GROWTH_BYTES);
        ExtentLog.header(out, new ExtentLog.Header(log, extentSize, 0));
        try {
            overwrite(created, out.clear(), 0);
        } catch (IOException failure) {
            if (!SpaceReserve.isFull(failure)) {
                throw failure;
            }
            created.truncate(0).force(true);
            capacity = 0;
        }
    }

    /**
     * Renames a new log into place. An earlier log with that number becomes a spare file, because
     * blocks that are freed on a full disk would be taken by whatever has filled it. It is renamed
     * to a spare only after it has been durably replaced, so that no crash leaves it with both
     * names.
     */
    private void publish(Path fresh, int number) throws IOException {
        boolean kept = exists(number) && isWantedAsSpare(file(number)) && link(file(number));
        rename(fresh, file(number));
        DurableFile.syncDirectory(directory);
        if (kept) {
            rename(replaced(), freeSpareName());
        }
    }

    private boolean link(Path log) {
        try {
            Files.createLink(replaced(), log);
            return true;
        } catch (IOException noRoomOrNoLinks) {
            return false;
        }
    }

    private boolean isWantedAsSpare(Path log) throws IOException {
        return spares().size() < SPARES && isOverwritable(log);
    }

    private static boolean isOverwritable(Path file) throws IOException {
        return Files.size(file) >= GROWTH_BYTES && !CopyOnWrite.isAvoidable(file);
    }

    private Path freeSpareName() {
        int number = 0;
        while (Files.exists(directory.resolve("spare-" + number))) {
            number++;
        }
        return directory.resolve("spare-" + number);
    }

    private Path replaced() {
        return directory.resolve("log.old");
    }

    /**
     * Appends records to the open log. Returns what is on the disk then: these records, or
     * "everything".
     */
    public List<LogRecord> append(List<LogRecord> records) throws IOException {
        FileChannel open = channel.orElseThrow(() -> new IOException("no extent log is open"));
        if (capacity == 0) {
            return EVERYTHING;
        }
        for (int from = 0; from < records.size(); from += BATCH) {
            List<LogRecord> some = records.subList(from, Math.min(records.size(), from + BATCH));
            ByteBuffer out = batch(some);
            if (!ensureCapacity(open, out.remaining() + RESERVED_BYTES)) {
                write(open, batch(EVERYTHING));
                return EVERYTHING;
            }
            write(open, out);
        }
        return records;
    }

    private ByteBuffer batch(List<LogRecord> records) {
        ByteBuffer out = ByteBuffer.allocate(64 + records.size() * ExtentLog.MAX_RECORD_BYTES);
        ExtentLog.batch(out, log, sequence, records);
        return out.flip();
    }

    private void write(FileChannel open, ByteBuffer batch) throws IOException {
        int length = batch.remaining();
        overwrite(open, batch, end);
        end += length;
        sequence++;
    }

    /**
     * Whether the log can grow by this many bytes. It cannot when the disk is full. If the disk is
     * broken, the next write fails.
     */
    private boolean ensureCapacity(FileChannel open, int bytes) {
        try {
            while (capacity - end < bytes) {
                writeAll(open, ByteBuffer.allocate(GROWTH_BYTES), capacity);
                capacity += GROWTH_BYTES;
            }
            return true;
        } catch (IOException full) {
            return false;
        }
    }

    /** Deletes all logs but these. */
    public void retainOnly(Collection<Integer> numbers) throws IOException {
        for (int number : logNumbers()) {
            if (!numbers.contains(number) && number != log) {
                if (isWantedAsSpare(file(number))) {
                    rename(file(number), freeSpareName());
                } else {
                    Files.delete(file(number));
                }
            }
        }
    }

    private List<Path> spares() throws IOException {
        var all = new ArrayList<Path>();
        try (var files = Files.newDirectoryStream(directory, "spare-*")) {
            files.forEach(all::add);
        }
        return all;
    }

    /** The numbers of all logs that are there. */
    List<Integer> logNumbers() throws IOException {
        var numbers = new ArrayList<Integer>();
        try (var files = Files.newDirectoryStream(directory, "log-*[0-9]")) {
            for (Path file : files) {
                numbers.add(Integer.parseInt(file.getFileName().toString().substring(4)));
            }
        }
        return numbers;
    }

    /** Closes the open log. */
    public void close() throws IOException {
        if (channel.isPresent()) {
            channel.get().close();
            channel = Optional.empty();
        }
    }

    private Path file(int number) {
        return directory.resolve("log-" + number);
    }

    private static void rename(Path from, Path to) throws IOException {
        SpaceReserve.write(to, () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
    }

    private void overwrite(FileChannel open, ByteBuffer bytes, long at) throws IOException {
        SpaceReserve.write(directory, () -> writeAll(open, bytes.duplicate(), at));
    }

    private static void writeAll(FileChannel to, ByteBuffer bytes, long at) throws IOException {
        long position = at;
        while (bytes.hasRemaining()) {
            position += to.write(bytes, position);
        }
    }
}
