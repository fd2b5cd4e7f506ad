package safekit.core.replication;

/** One record of an extent log: something that may differ from what the other node has. */
public sealed interface LogRecord {
    /** The file has this name now. The newest such record about a file counts. */
    record Node(FileId file, Entry entry) implements LogRecord {}

    /** The data of consecutive extents may differ. */
    record Data(FileId file, long first, long count) implements LogRecord {}

    /**
     * The data may differ from this extent to the end, because the file was cut or extended there.
     */
    record Tail(FileId file, long first) implements LogRecord {}

    /** The owner, mode, times, size or extended attributes may differ. */
    record AttributesOf(FileId file) implements LogRecord {}

    /** The name may refer to another file: it was created, removed or replaced. */
    record NameOf(Entry entry) implements LogRecord {}

    /** Everything may differ: there was too much to list, or it is not known. */
    record Everything() implements LogRecord {}
}
