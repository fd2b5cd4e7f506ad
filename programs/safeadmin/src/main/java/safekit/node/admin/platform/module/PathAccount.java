package safekit.node.admin.platform.module;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import safekit.linux.process.Program;

/**
 * An account other than root that has chosen a path, with a link or in a file that it can change.
 * This class only judges the names that SafeKit proposes. To open one, use {@code PinnedPath}.
 *
 * @param uid {@link #ANYBODY} for all members of a group
 * @param gid {@link #ANYBODY} for a single user, or for every user
 */
public record PathAccount(int uid, int gid) {
    private static final int ANYBODY = -1;
    private static final int MAX_LINKS = 40;
    private static final int READ = 4;
    private static final int SEARCH = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * Where a path leads.
     *
     * @param path without links
     * @param intruders the accounts whose links on the way lead to something that is not their own
     */
    public record Target(Path path, Set<PathAccount> intruders) {
        public boolean isTrusted() {
            return intruders.isEmpty();
        }
    }

    private record Access(int uid, int gid, int mode) {
        static Access of(Path path) throws IOException {
            Map<String, Object> all =
                    Files.readAttributes(path, "unix:uid,gid,mode", LinkOption.NOFOLLOW_LINKS);
            return new Access(number(all, "uid"), number(all, "gid"), number(all, "mode"));
        }

        private static int number(Map<String, Object> all, String name) {
            return (Integer) Objects.requireNonNull(all.get(name));
        }

        boolean is(int type) {
            return (mode & 0170000) == type;
        }

        boolean isLink() {
            return is(0120000);
        }

        boolean isDirectory() {
            return is(0040000);
        }
    }

    /** Empty for root. */
    public static Optional<PathAccount> ofUser(int uid) {
        return uid == 0 ? Optional.empty() : Optional.of(new PathAccount(uid, ANYBODY));
    }

    /** The nearest account that can change a file or link, whose parents must not be links. */
    public static Optional<PathAccount> of(Path path) throws IOException {
        boolean stickyProtects = false;
        for (Path each = path; each != null; each = each.getParent()) {
            Access access = Access.of(each);
            if (access.uid() != 0) {
                return ofUser(access.uid());
            }
            if (!access.isLink()
                    && (access.mode() & 022) != 0
                    && !(stickyProtects && (access.mode() & 01000) != 0)) {
                return Optional.of(
                        new PathAccount(
                                ANYBODY, (access.mode() & 02) != 0 ? ANYBODY : access.gid()));
            }
            // In /tmp, nobody can replace root's entries. But a link of root can be moved there.
            stickyProtects = !access.isLink();
        }
        return Optional.empty();
    }

    /** Follows all links of an absolute path, which must exist. */
    public static Target resolve(Path path) throws IOException {
        var intruders = new HashSet<PathAccount>();
        return new Target(resolve(path, intruders, new ArrayList<>()), intruders);
    }

    private static Path resolve(Path path, Set<PathAccount> intruders, List<Path> links)
            throws IOException {
        Path real = Path.of("/");
        for (Path name : path) {
            Path next = real.resolve(name).normalize();
            if (!Access.of(next).isLink()) {
                real = next;
                continue;
            }
            links.add(next);
            if (links.size() > MAX_LINKS) {
                throw new FileSystemLoopException(next.toString());
            }
            real = resolve(real.resolve(Files.readSymbolicLink(next)), intruders, links);
            PathAccount account = of(next).orElse(null);
            if (account != null && !account.owns(Access.of(real))) {
                intruders.add(account);
            }
        }
        return real;
    }

    private boolean owns(Access file) {
        return uid == ANYBODY ? file.gid() == gid && (file.mode() & 020) != 0 : file.uid() == uid;
    }

    /** None if the user is unknown. */
    public Set<Integer> groups() throws IOException {
        if (uid == ANYBODY) {
            return Set.of(gid);
        }
        Program.Result id = Program.of("id", "-G", Integer.toUnsignedString(uid)).run(TIMEOUT);
        var groups = new HashSet<Integer>();
        if (id.succeeded()) {
            for (String each : id.output().strip().split(" ", -1)) {
                groups.add(Integer.parseUnsignedInt(each));
            }
        }
        return groups;
    }

    /** Judges a path without links by its mode, and by those of its parents. */
    public boolean mayRead(Path path, Set<Integer> groups) throws IOException {
        for (Path each = path; each != null; each = each.getParent()) {
            Access access;
            try {
                access = Access.of(each);
            } catch (NoSuchFileException deleted) {
                return false;
            }
            int wanted = each.equals(path) ? READ | (access.isDirectory() ? SEARCH : 0) : SEARCH;
            int granted = access.mode() >> (groups.contains(access.gid()) ? 3 : 0);
            if (access.uid() != uid && (granted & wanted) != wanted) {
                return false;
            }
        }
        return true;
    }
}
