package safekit.core.health;

import static safekit.core.health.CheckResult.quote;
import static safekit.core.health.CheckResult.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.core.base.ModuleState;
import safekit.core.health.CheckResult.Check;
import safekit.core.health.Fact.Volume;

/** Checks the volumes of the replicated directories: mounted, large enough, equally capable. */
final class StorageChecks {
    private static final long MIB = 1 << 20;
    private static final long LOW_PERCENT = 10;

    /** What a file system cannot store although others can. */
    private static final Map<String, String> LIMITS =
            Map.of(
                    "ext4",
                            "more than 4 KiB of extended attributes per file, or files above 16 TiB",
                    "ext3", "more than 4 KiB of extended attributes per file, or files above 2 TiB",
                    "btrfs", "extended attributes above 16 KiB, or more than 65535 links to a file",
                    "f2fs", "more than 4 KiB of extended attributes per file, or files above 4 TiB",
                    "tmpfs", "anything across a reboot");

    private StorageChecks() {}

    static List<CheckResult> compare(NodeFacts reference, List<NodeFacts> nodes) {
        var mounts = new ArrayList<CheckResult>();
        var space = new ArrayList<CheckResult>();
        var types = new ArrayList<CheckResult>();
        for (NodeFacts node : nodes) {
            mounts.addAll(mounts(node));
            for (Volume volume : node.all(Volume.class)) {
                space.addAll(space(node.node(), volume));
                for (Volume source : reference.all(Volume.class)) {
                    if (source.directory().equals(volume.directory()) && !node.equals(reference)) {
                        space.addAll(capacity(reference, source, node, volume));
                        types.addAll(types(reference.node(), source, node.node(), volume));
                    }
                }
            }
        }
        var results = new ArrayList<CheckResult>();
        if (nodes.stream().noneMatch(node -> node.all(Volume.class).isEmpty())) {
            if (mounts.isEmpty()) {
                mounts.add(Check.VOLUMES.ok("The volumes are mounted and writable"));
            }
            if (space.isEmpty()) {
                space.add(Check.SPACE.ok("There is enough free space, and enough inodes"));
            }
            if (types.isEmpty() && nodes.size() > 1) {
                types.add(Check.FILESYSTEMS.ok("The file systems are of the same type"));
            }
        }
        List.of(mounts, space, types).forEach(results::addAll);
        return results;
    }

    /** The size of a node's replicated files, as far as they were examined. */
    static long bytes(NodeFacts node) {
        return node.all(Fact.Contents.class).stream().mapToLong(Fact.Contents::bytes).sum();
    }

    private static List<CheckResult> mounts(NodeFacts facts) {
        String node = facts.node();
        var findings = new ArrayList<CheckResult>();
        for (Fact.Unmounted volume : facts.all(Fact.Unmounted.class)) {
            findings.add(
                    Check.VOLUMES.warn(
                            node,
                            "%s is listed in /etc/fstab but not mounted on %s"
                                    .formatted(volume.mountPoint(), node),
                            ("The replicated directory %s is not on that volume now. Mount it while"
                                            + " the module is stopped there, or remove the entry.")
                                    .formatted(volume.directory()),
                            step(node, "findmnt --fstab " + quote(volume.mountPoint()))));
        }
        for (Volume volume : facts.all(Volume.class)) {
            if (volume.readOnly()) {
                findings.add(
                        Check.VOLUMES.error(
                                node,
                                "The volume of %s is read-only on %s"
                                        .formatted(volume.directory(), node),
                                "Look for disk errors in the kernel log, then mount %s read-write."
                                        .formatted(volume.mountPoint()),
                                step(node, "journalctl --no-pager -k -p warning")));
            }
        }
        return findings;
    }

    private static List<CheckResult> space(String node, Volume volume) {
        String subject = "The volume of %s on %s".formatted(volume.directory(), node);
        String remedy = "Delete files outside the replicated directory, or enlarge the volume.";
        var show = step(node, "df -h --output " + quote(volume.directory()));
        boolean counted = volume.totalInodes() > 0;
        if (volume.freeBytes() < MIB) {
            return List.of(Check.SPACE.error(node, subject + " is full", remedy, show));
        } else if (counted && volume.freeInodes() == 0) {
            return List.of(Check.SPACE.error(node, subject + " has no free inodes", remedy, show));
        }
        var findings = new ArrayList<CheckResult>();
        if (volume.freeBytes() < volume.totalBytes() / 100 * LOW_PERCENT) {
            String what =
                    "%s has only %s of %s MiB free"
                            .formatted(
                                    subject, volume.freeBytes() / MIB, volume.totalBytes() / MIB);
            findings.add(Check.SPACE.warn(node, what, remedy, show));
        }
        if (counted && volume.freeInodes() < volume.totalInodes() / 100 * LOW_PERCENT) {
            String what =
                    "%s has only %s of %s inodes free"
                            .formatted(subject, volume.freeInodes(), volume.totalInodes());
            findings.add(Check.SPACE.warn(node, what, remedy, show));
        }
        return findings;
    }

    /** Only a warning, because sparse or compressed files need less space than their size. */
    private static List<CheckResult> capacity(
            NodeFacts reference, Volume source, NodeFacts node, Volume volume) {
        boolean dedicated = source.mountPoint().equals(source.directory());
        long needed =
                dedicated
                        ? source.totalBytes() - source.freeBytes()
                        : bytes(reference, volume.directory());
        long room =
                dedicated
                        ? volume.totalBytes()
                        : volume.freeBytes() + bytes(node, volume.directory());
        if (needed <= room || node.isReadyIn(ModuleState.SECOND) || !node.has(Fact.Topic.OWNERS)) {
            return List.of();
        }
        return List.of(
                Check.SPACE.warn(
                        node.node(),
                        "%s holds about %s MiB on %s, but %s has room for only %s MiB"
                                .formatted(
                                        volume.directory(),
                                        needed / MIB,
                                        reference.node(),
                                        node.node(),
                                        room / MIB),
                        "A resync may fill the volume. Enlarge it."));
    }

    private static long bytes(NodeFacts node, String directory) {
        return node.all(Fact.Contents.class).stream()
                .filter(contents -> contents.directory().equals(directory))
                .mapToLong(Fact.Contents::bytes)
                .sum();
    }

    private static List<CheckResult> types(String first, Volume one, String second, Volume other) {
        if (one.type().equals(other.type())) {
            return List.of();
        }
        var remedy = new StringBuilder();
        for (String type : List.of(one.type(), other.type())) {
            if (LIMITS.containsKey(type)) {
                remedy.append("%s cannot store %s. ".formatted(type, LIMITS.get(type)));
            }
        }
        return List.of(
                Check.FILESYSTEMS.warn(
                        second,
                        "%s is on %s on %s and on %s on %s"
                                .formatted(
                                        one.directory(), one.type(), first, other.type(), second),
                        remedy
                                + "Replication stops at a file that the secondary cannot store, so"
                                + " use the same type of file system on both nodes."));
    }
}
