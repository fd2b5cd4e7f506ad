package safekit.linux.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.StandardOpenOption;

/**
 * Keeps an output file short: cuts it back to its beginning and says in it that the rest is lost.
 */
public final class CappedFile {
    private CappedFile() {}

    /**
     * Cuts the file back when it is too long. Scripts append to it, so they go on behind the
     * notice.
     */
    public static void enforce(ScriptOutput.ToFile output) {
        byte[] notice =
                ("\n---- output cut after " + output.limitBytes() + " bytes ----\n")
                        .getBytes(StandardCharsets.UTF_8);
        try (var channel = FileChannel.open(output.file(), StandardOpenOption.WRITE)) {
            if (channel.size() > output.limitBytes() + notice.length) {
                channel.truncate(output.limitBytes());
                channel.write(ByteBuffer.wrap(notice), output.limitBytes());
            }
        } catch (IOException ignored) {
            // A file that was removed or a sick disk must not end the watch over the script: the
            // limit is tried again at the next check.
        }
    }
}
