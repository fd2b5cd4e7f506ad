package safekit.node.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.GenerationSlots;
import safekit.node.disk.InPlaceFile;

/**
 * The file with a module's durable generation record, which says how good its data is
 * (docs/generations.md, section 2). It has two preallocated slots, written in turn with O_DSYNC.
 * One process at a time has it open; not thread-safe.
 */
public final class GenerationFile implements AutoCloseable {
    private final InPlaceFile slots;
    private final String warning;
    private GenerationRecord generation;
    private long sequence;

    private GenerationFile(InPlaceFile slots, GenerationSlots.Newest newest) {
        this.slots = slots;
        generation = newest.generation();
        sequence = newest.sequence();
        warning = newest.warning();
    }

    /**
     * Opens the file. When it does not exist, it is created with the generation record {@code
     * first}.
     */
    public static GenerationFile open(Path file, GenerationRecord first) throws IOException {
        InPlaceFile slots = InPlaceFile.open(file, () -> GenerationSlots.fresh(first));
        try {
            return new GenerationFile(slots, newest(file));
        } catch (IOException unusable) {
            slots.close();
            throw unusable;
        }
    }

    /**
     * Opens the file of a module that replicates these directories. When they are others than
     * before, the extent logs do not show what differs between the nodes, so the generation record
     * does not count on them.
     */
    public static GenerationFile open(Path file, long directories) throws IOException {
        long seconds = System.currentTimeMillis() / 1000; // Above the steps of an earlier file.
        GenerationFile opened =
                open(file, GenerationRecord.empty(directories).beginningAt(seconds));
        if (opened.generation().directories() != directories) {
            opened.write(opened.generation().configured(directories));
        }
        return opened;
    }

    /** Reads the generation record on the disk. Another process may have the file open. */
    public static GenerationRecord read(Path file) throws IOException {
        return newest(file).generation();
    }

    /** Whether this node has had the module's data. The file alone exists from the first config. */
    public static boolean hasData(Path file) throws IOException {
        return Files.exists(file) && read(file).id() != 0;
    }

    private static GenerationSlots.Newest newest(Path file) throws IOException {
        byte[] both = Arrays.copyOf(Files.readAllBytes(file), 2 * GenerationSlots.SLOT);
        byte[] slot0 = Arrays.copyOfRange(both, 0, GenerationSlots.SLOT);
        byte[] slot1 = Arrays.copyOfRange(both, GenerationSlots.SLOT, 2 * GenerationSlots.SLOT);
        return switch (GenerationSlots.choose(slot0, slot1)) {
            case GenerationSlots.Newest found -> found;
            case GenerationSlots.Unusable(String sentence) ->
                    throw new IOException(
                            "%s: this node's generation record cannot be trusted (%s)"
                                    .formatted(file, sentence));
        };
    }

    /** The generation record that was written last. */
    public GenerationRecord generation() {
        return generation;
    }

    /** What is wrong with one of the slots; empty when nothing is. */
    public String warning() {
        return warning;
    }

    /**
     * Writes a generation record; on return it is on the disk. After an error the process must end,
     * because nobody knows what is on the disk.
     */
    public void write(GenerationRecord next) throws IOException {
        long number = sequence + 1;
        slots.write(GenerationSlots.offset(number), GenerationSlots.encode(number, next));
        sequence = number;
        generation = next;
    }

    @Override
    public void close() throws IOException {
        slots.close();
    }
}
