package safekit.node.admin.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import safekit.core.replication.Acls;
import safekit.core.replication.coverage.SyncedFile;
import safekit.linux.file.PinnedPath;
import safekit.linux.sys.Accounts;

/** Computes the versions of files, and reads only those that have changed. Thread-safe. */
final class FileVersions {

    /** A change within the same tick of the file system's clock would go unnoticed. */
    private static final Duration SETTLED = Duration.ofSeconds(2);

    private static final int SPECIAL_BITS = 07000;

    /** The attributes that copy-files packs, besides ACLs. */
    private static final Pattern COPIED =
            Pattern.compile("(?s)(user|trusted)\\..*|security\\.(capability|NTACL)");

    private final Map<String, Known> known = new ConcurrentHashMap<>();

    private record Known(Map<String, Object> status, String version) {}

    String of(String path) throws IOException {
        boolean isLogin = path.startsWith(SyncedFile.LOGIN);
        Path file = isLogin ? Path.of(SyncedFile.LOGIN) : Path.of(path);
        Map<String, Object> status;
        try {
            status = Files.readAttributes(file, "unix:ino,ctime,size", LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException absent) {
            return SyncedFile.ABSENT;
        }
        Known last = known.get(path);
        if (last != null && last.status().equals(status)) {
            return last.version();
        }
        var changed = (FileTime) Objects.requireNonNull(status.get("ctime"));
        boolean isSettled = changed.toInstant().plus(SETTLED).isBefore(Instant.now());
        String version =
                isLogin ? login(file, path.substring(SyncedFile.LOGIN.length())) : read(file);
        if (isSettled) {
            known.put(path, new Known(status, version));
        }
        return version;
    }

    private static String login(Path shadow, String user) throws IOException {
        return Files.readAllLines(shadow, StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.startsWith(user + ":"))
                .findFirst()
                .map(DigestUtils::sha256Hex)
                .orElse(SyncedFile.ABSENT);
    }

    private static String read(Path file) throws IOException {
        if (Files.isSymbolicLink(file)) {
            return DigestUtils.sha256Hex("link to " + Files.readSymbolicLink(file));
        }
        try (PinnedPath pinned = PinnedPath.open(file)) {
            var status = Files.readAttributes(pinned.path(), PosixFileAttributes.class);
            if (!status.isRegularFile() || status.size() > SyncedFile.MAX_BYTES) {
                throw new IOException(file + " is no regular file of at most 256 MiB");
            }
            try (InputStream in = Files.newInputStream(pinned.path())) {
                return "%s %s %s:%s%s"
                        .formatted(
                                DigestUtils.sha256Hex(in),
                                PosixFilePermissions.toString(status.permissions()),
                                status.owner().getName(),
                                status.group().getName(),
                                extras(pinned));
            }
        }
    }

    /** Empty for most files, whose versions therefore are those of earlier releases. */
    private static String extras(PinnedPath file) throws IOException {
        var found = new TreeMap<String, String>();
        int special = file.status().mode & SPECIAL_BITS;
        if (special != 0) {
            found.put("mode", Integer.toOctalString(special));
        }
        file.attribute(Acls.ACCESS.toArray())
                .ifPresent(acl ->
                        found.put("acl", Acls.withNames(acl, Accounts::user, Accounts::group)));
        for (String name :
                file.attributeNames().stream().filter(COPIED.asMatchPredicate()).toList()) {
            file.attribute(name.getBytes(StandardCharsets.UTF_8))
                    .ifPresent(value -> found.put(name, HexFormat.of().formatHex(value)));
        }
        return found.isEmpty()
                ? ""
                : SyncedFile.EXTRAS + "%.16s".formatted(DigestUtils.sha256Hex(found.toString()));
    }
}
