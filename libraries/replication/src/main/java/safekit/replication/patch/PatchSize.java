package safekit.replication.patch;

import java.util.List;

/**
 * How much two recovery points differ.
 *
 * @param files those that a patch creates, changes or deletes. A deleted directory counts once
 * @param bytes the most data that it has
 * @param growth the most by which it enlarges each directory, in bytes
 */
public record PatchSize(long files, long bytes, List<Long> growth) {}
