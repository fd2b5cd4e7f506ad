package safekit.api.config;

import safekit.api.Printer;
import safekit.api.Result;

/**
 * A piece of a {@code .safe} file, a snapshot or a tar archive.
 *
 * @param size of the whole file, so that a client can tell whether its download is complete; 0 if
 *     it is not known
 */
@SuppressWarnings("ArrayRecordComponent") // Only written out, never compared.
public record ArchivePiece(long size, byte[] content) implements Result {
    @Override
    public void print(Printer out) {
        out.bytes(content);
    }
}
