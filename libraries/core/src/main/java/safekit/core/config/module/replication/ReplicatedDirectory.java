package safekit.core.config.module.replication;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.CustomXml;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;
import safekit.core.config.xml.XmlBuilder;

/**
 * {@code <replicated>}: an absolute directory without a slash at its end, what must exist in it
 * before replication starts, and what is left out. {@code readOnly} has no effect, because the
 * directories of a secondary are always read-only.
 *
 * @param imageBytes the initial size of its {@link Image}; 0 if it has none
 * @param dirsync whether each change of a name in the image is synced before it returns
 * @param commit null for the mode of {@code <rfs>}
 * @param writeback null for the setting of {@code <rfs>}
 */
public record ReplicatedDirectory(
        @Setting(name = "dir", required = true) String directory,
        @Setting(name = "mode") boolean readOnly,
        @Setting(name = "image") long imageBytes,
        @Setting(name = "dirsync", byDefault = "off") boolean dirsync,
        @Setting(name = "commit") Rfs.@Nullable Commit commit,
        @Setting(name = "writeback") @Nullable Boolean writeback,
        @Child(name = "tocheck", attribute = "path") List<String> mustExist,
        @Child(name = "notreplicated") List<Exclusion> exclusions,
        Source source)
        implements CustomXml {
    private static final String FILE_STORES = "/var/lib/safekit-files/";

    public ReplicatedDirectory {
        mustExist = List.copyOf(mustExist);
        exclusions = List.copyOf(exclusions);
    }

    /** The directory that stores the synced files of a new module. */
    public static String fileStoreOf(String module) {
        return FILE_STORES + module;
    }

    /** Whether it stores the module's synced files, and not data of the application. */
    public boolean isFileStore() {
        return isFileStore(directory);
    }

    public static boolean isFileStore(String directory) {
        return directory.startsWith(FILE_STORES)
                && directory.indexOf('/', FILE_STORES.length()) < 0;
    }

    public boolean hasImage() {
        return imageBytes > 0;
    }

    /**
     * The directory and its exclusions as text. Two nodes replicate the same when their texts are
     * equal.
     */
    public String replicatedPart() {
        String left =
                exclusions.stream()
                        .map(each ->
                                switch (each) {
                                    case ExcludedPath(var path, var _) -> "/" + path;
                                    case ExcludedPattern(var text, var inverted, var _) ->
                                            (inverted ? "!" : "~") + text;
                                })
                        .sorted()
                        .distinct()
                        .map(each -> "\0" + each)
                        .collect(Collectors.joining());
        return directory + left + (hasImage() ? "\0image" : "");
    }

    /** {@code <notreplicated>}: a part of the directory that is not replicated. */
    public sealed interface Exclusion {
        Source source();
    }

    /** A file or directory that is not replicated, by its path below the replicated directory. */
    public record ExcludedPath(@Setting(name = "path", required = true) String path, Source source)
            implements Exclusion {}

    /**
     * Files whose path below the replicated directory matches a POSIX extended expression are not
     * replicated. With {@code inverted} (the file has {@code !} before the expression) all others
     * are not replicated.
     */
    public record ExcludedPattern(
            @Setting(name = "regexpath", required = true) String expression,
            boolean inverted,
            Source source)
            implements Exclusion, CustomXml {
        @Override
        public void customize(XmlBuilder xml) {
            xml.set("regexpath", (inverted ? "!" : "") + expression);
        }
    }

    @Override
    public void customize(XmlBuilder xml) {
        if (hasImage()) {
            xml.set("image", Image.size(imageBytes));
        }
        xml.remove("mode");
        if (readOnly) {
            xml.set("mode", "read_only");
        }
    }
}
