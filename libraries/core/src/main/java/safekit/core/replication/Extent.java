package safekit.core.replication;

/**
 * One piece of a file. All pieces of a log have the same size, which is in the log's header.
 *
 * @param number counts from 0: the offset in the file divided by the size of an extent
 */
public record Extent(FileId file, long number) implements Comparable<Extent> {
    @Override
    public int compareTo(Extent other) {
        int order = file.compareTo(other.file);
        return order != 0 ? order : Long.compare(number, other.number);
    }
}
