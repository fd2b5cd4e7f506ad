package safekit.node.admin.restore;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.regex.Pattern;
import safekit.linux.file.PinnedPath;

/**
 * A new directory that only root can enter. Its parent often belongs to the application's account,
 * which can rename it, so all work goes through its descriptor.
 *
 * @param parent must stay open as long as this directory
 */
public record WorkDirectory(PinnedPath parent, String name, PinnedPath pinned)
        implements AutoCloseable {
    /** The subdirectory that receives a download. */
    public static final String RESTORED = "restored";

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Its name is the prefix and a random number. */
    public static WorkDirectory create(PinnedPath parent, String prefix) throws IOException {
        String name = prefix + Long.toUnsignedString(RANDOM.nextLong());
        return new WorkDirectory(parent, name, parent.createPrivateDirectory(name));
    }

    /** Deletes what interrupted restores have downloaded, but none of the data that they kept. */
    public static void deleteDownloads(PinnedPath parent, String prefix) throws IOException {
        for (Path entry : parent.names()) {
            String name = entry.toString();
            if (name.matches(Pattern.quote(prefix) + "[0-9]+")) {
                try (var earlier = new WorkDirectory(parent, name, parent.resolve(entry))) {
                    if (earlier.pinned.isPrivate()) {
                        earlier.deleteDownload();
                    }
                } catch (PinnedPath.UntrustedLink | NoSuchFileException _) {
                    // No restore has left it.
                }
            }
        }
    }

    /** Also removes this directory, unless it has other content. */
    void deleteDownload() throws IOException {
        pinned.delete(RESTORED);
        parent.deleteIfEmpty(name);
    }

    public void delete() throws IOException {
        pinned.deleteContent();
        parent.deleteIfEmpty(name);
    }

    @Override
    public void close() {
        pinned.close();
    }
}
