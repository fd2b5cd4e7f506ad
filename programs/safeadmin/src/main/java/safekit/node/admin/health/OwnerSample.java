package safekit.node.admin.health;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.Fact;
import safekit.core.protocol.bytes.Bytes;
import safekit.core.replication.Acls;
import safekit.linux.concurrent.Deadline;
import safekit.linux.file.PinnedPath;
import safekit.replication.NotReplicated;

/**
 * Finds the owners of the files in a replicated directory, and the accounts in their ACLs. It
 * examines a limited number of files, level by level from the top, so that the cost does not depend
 * on the size of the directory.
 */
final class OwnerSample {
    private static final int MAX_FILES = 2000;
    private static final int MAX_FILES_PER_DIRECTORY = 200;
    private static final Duration MAX_DURATION = Duration.ofMillis(1500);
    private static final int TYPE_MASK = 0xF000;
    private static final int DIRECTORY = 0x4000;
    private static final int REGULAR_FILE = 0x8000;

    private final Path root;
    private final NotReplicated exclusions;
    private final ArrayDeque<Path> directories = new ArrayDeque<>();
    private final Map<Long, Boolean> users = new TreeMap<>();

    /** For each gid, the uids of the files whose mode grants that group more than others. */
    private final Map<Long, List<Long>> groups = new TreeMap<>();

    /** The gids in ACLs, which always decide about access. */
    private final Set<Long> namedGroups = new HashSet<>();

    private final Deadline deadline = Deadline.after(MAX_DURATION);
    private int files;
    private long bytes;

    private OwnerSample(Path root, NotReplicated exclusions) {
        this.root = root;
        this.exclusions = exclusions;
    }

    /** The owners, their accounts on this node, and the size of the examined files. */
    static List<Fact> of(ReplicatedDirectory directory) throws IOException {
        var sample = new OwnerSample(Path.of(directory.directory()), NotReplicated.of(directory));
        sample.examine(sample.root);
        while (!sample.directories.isEmpty() && sample.mayContinue()) {
            sample.list(sample.directories.remove());
        }
        return sample.facts(directory.directory(), sample.deadline.hasPassed());
    }

    private boolean mayContinue() {
        return files < MAX_FILES && !deadline.hasPassed();
    }

    private void list(Path directory) throws IOException {
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            Iterator<Path> entries = stream.iterator();
            for (int i = 0;
                    i < MAX_FILES_PER_DIRECTORY && mayContinue() && entries.hasNext();
                    i++) {
                examine(entries.next());
            }
        } catch (NoSuchFileException | NotDirectoryException | AccessDeniedException changed) {
            files++; // The application has removed or replaced it meanwhile.
        }
    }

    private void examine(Path file) throws IOException {
        files++;
        Map<String, Object> status;
        try {
            status =
                    Files.readAttributes(file, "unix:uid,gid,mode,size", LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException removed) {
            return;
        }
        int mode = (int) number(status, "mode");
        int type = mode & TYPE_MASK;
        if (exclusions.contains(root.relativize(file).toString(), type == DIRECTORY)) {
            return;
        }
        long uid = number(status, "uid");
        users.merge(uid, file.equals(root), Boolean::logicalOr);
        List<Long> privileged =
                groups.computeIfAbsent(number(status, "gid"), _ -> new ArrayList<>());
        if (((mode >> 3) & ~mode & 7) != 0 && !privileged.contains(uid)) {
            privileged.add(uid);
        }
        if (type == DIRECTORY || type == REGULAR_FILE) {
            examineAcls(file);
        }
        if (type == DIRECTORY) {
            directories.add(file);
        } else if (type == REGULAR_FILE) {
            bytes += number(status, "size");
        }
    }

    private void examineAcls(Path file) throws IOException {
        try (PinnedPath pinned = PinnedPath.open(file)) {
            for (Bytes name : Acls.NAMES) {
                byte[] acl = pinned.attribute(name.toArray()).orElse(new byte[0]);
                Acls.forEachId(acl, uid -> users.putIfAbsent(uid, false), namedGroups::add);
            }
        } catch (NoSuchFileException | NotDirectoryException | PinnedPath.UntrustedLink changed) {
            files++; // The application has removed or replaced it meanwhile.
        }
    }

    private static long number(Map<String, Object> status, String name) {
        return switch (status.getOrDefault(name, 0L)) {
            case Integer unsigned -> Integer.toUnsignedLong(unsigned);
            case Object other -> (Long) other;
        };
    }

    /** After a timeout the size is left out, or the busier node would seem to have less data. */
    private List<Fact> facts(String directory, boolean timedOut) throws IOException {
        namedGroups.forEach(gid -> groups.putIfAbsent(gid, List.of()));
        users.remove(0L);
        groups.remove(0L);
        var facts = new ArrayList<>(AccountFacts.lookUp(keys(users), keys(groups)));
        var primaryGroups = new HashMap<Long, Long>();
        for (Fact fact : facts) {
            if (fact instanceof Fact.Account user && user.kind() == Fact.Kind.USER) {
                primaryGroups.put(user.id(), user.primaryGroup());
            }
        }
        users.forEach((uid, top) -> facts.add(new Fact.Owner(directory, Fact.Kind.USER, uid, top)));
        groups.forEach((gid, owners) -> {
            boolean shared =
                    namedGroups.contains(gid)
                            || owners.stream().anyMatch(uid -> !gid.equals(primaryGroups.get(uid)));
            facts.add(new Fact.Owner(directory, Fact.Kind.GROUP, gid, shared));
        });
        if (!timedOut) {
            facts.add(new Fact.Contents(directory, bytes));
        }
        return facts;
    }

    private static List<String> keys(Map<Long, ?> ids) {
        return ids.keySet().stream().map(String::valueOf).toList();
    }
}
