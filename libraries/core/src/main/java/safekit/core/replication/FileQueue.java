package safekit.core.replication;

import java.util.Arrays;
import java.util.Optional;

/**
 * A queue of files in a primitive array, 12 bytes each. Files can be taken from either end. Not
 * thread-safe.
 */
public final class FileQueue {
    private static final int INITIAL_CAPACITY = 64;

    private long[] numbers = new long[INITIAL_CAPACITY];
    private int[] generations = new int[INITIAL_CAPACITY];
    private int front;
    private int size;

    public FileQueue() {}

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Adds a file at the end. */
    public void add(FileId file) {
        if (size == numbers.length) {
            grow();
        }
        int at = (front + size) & (numbers.length - 1);
        numbers[at] = file.number();
        generations[at] = file.generation();
        size++;
    }

    /** Takes the first file. */
    public Optional<FileId> takeFirst() {
        if (size == 0) {
            return Optional.empty();
        }
        var file = new FileId(numbers[front], generations[front]);
        front = (front + 1) & (numbers.length - 1);
        size--;
        return Optional.of(file);
    }

    /** Takes the last file. */
    public Optional<FileId> takeLast() {
        if (size == 0) {
            return Optional.empty();
        }
        size--;
        int at = (front + size) & (numbers.length - 1);
        return Optional.of(new FileId(numbers[at], generations[at]));
    }

    private void grow() {
        int length = numbers.length;
        long[] more = Arrays.copyOf(numbers, 2 * length);
        int[] moreGenerations = Arrays.copyOf(generations, 2 * length);
        System.arraycopy(numbers, 0, more, length, front);
        System.arraycopy(generations, 0, moreGenerations, length, front);
        numbers = more;
        generations = moreGenerations;
    }
}
