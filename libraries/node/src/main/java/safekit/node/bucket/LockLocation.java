package safekit.node.bucket;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.base.BucketUrl;
import safekit.node.home.Home;

/**
 * Where a mirror keeps its lock. safeadmin writes one line for each to a private file, which module
 * processes read (docs/protocol/files.md).
 *
 * @param id a random word in the object's name, so that no other cluster and no earlier use of the
 *     bucket has the same object
 * @param unquotedEtags whether the store needs ETags without quotes in {@code If-Match}
 */
public record LockLocation(
        String module, BucketUrl url, String id, BucketAccess access, boolean unquotedEtags) {
    private static final int WORDS = 8;
    private static final String UNQUOTED = "unquoted-etags";

    public static Path file(Home home) {
        return home.var().resolve("buckets");
    }

    public static @Nullable LockLocation find(Home home, String module, String url)
            throws IOException {
        for (String line :
                Files.exists(file(home)) ? Files.readAllLines(file(home)) : List.<String>of()) {
            LockLocation each = parse(line);
            if (each != null && each.module.equals(module) && each.url.toString().equals(url)) {
                return each;
            }
        }
        return null;
    }

    /** Null if the text is not a {@link #line}. */
    public static @Nullable LockLocation parse(String line) {
        String[] words = line.split(" ", -1);
        BucketUrl url = words.length < WORDS ? null : BucketUrl.parse(words[1]);
        return url == null
                ? null
                : new LockLocation(
                        words[0],
                        url,
                        words[2],
                        new BucketAccess(words[3], words[4], words[5], words[6], words[7]),
                        words.length > WORDS && words[WORDS].equals(UNQUOTED));
    }

    public static LockLocation required(Home home, String module, String url) throws IOException {
        LockLocation found = find(home, module, url);
        if (found == null) {
            throw new IOException("This node has no credentials for the bucket");
        }
        return found;
    }

    public LockLocation withoutCredentials() {
        return new LockLocation(module, url, id, access.withoutCredentials(), unquotedEtags);
    }

    public String line() {
        return String.join(
                        " ",
                        module,
                        url.toString(),
                        id,
                        access.endpoint(),
                        access.region(),
                        access.proxy(),
                        access.accessKey(),
                        access.secretKey())
                + (unquotedEtags ? " " + UNQUOTED : "");
    }

    public String objectName() {
        return "safekit-%s-%s.lock".formatted(module.replaceAll("[^\\w.-]", "_"), id);
    }
}
