package safekit.core.diagnostics.health;

import static safekit.core.diagnostics.message.CommandText.shellWord;
import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.health.CheckResult.Check;
import safekit.core.diagnostics.health.Fact.Volume;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.FullVolumes;

/** Checks the volumes of the replicated directories: mounted, large enough, equally capable. */
final class StorageChecks {
    private static final long MIB = 1 << 20;
    private static final long LOW_PERCENT = 10;

    /** What a file system cannot store although others can. */
    private static final Map<String, Text> LIMITS =
            Map.of(
                    "ext4",
                    phrase("limit.sizes", "ext4", 16),
                    "ext3",
                    phrase("limit.sizes", "ext3", 2),
                    "btrfs",
                    phrase("limit.btrfs"),
                    "f2fs",
                    phrase("limit.sizes", "f2fs", 4),
                    "tmpfs",
                    phrase("limit.tmpfs"));

    private StorageChecks() {}

    static void compare(NodeFacts reference, List<NodeFacts> nodes, List<CheckResult> results) {
        var mounts = new CheckLog(Check.VOLUMES, results);
        var space = new CheckLog(Check.SPACE, results);
        var types = new CheckLog(Check.FILESYSTEMS, results);
        for (NodeFacts node : nodes) {
            mounts(node, mounts);
            for (Volume volume : node.all(Volume.class)) {
                space(node.node(), volume, space);
                for (Volume source : reference.all(Volume.class)) {
                    if (source.directory().equals(volume.directory()) && !node.equals(reference)) {
                        capacity(reference, source, node, volume, space);
                        types(reference.node(), source, node.node(), volume, types);
                    }
                }
            }
        }
        if (nodes.stream().noneMatch(node -> node.all(Volume.class).isEmpty())) {
            mounts.otherwiseOk(phrase("ok.volumes"));
            space.otherwiseOk(phrase("ok.space"));
            if (nodes.size() > 1) {
                types.otherwiseOk(phrase("ok.filesystems"));
            }
        }
    }

    /** The size of a node's replicated files, as far as they were examined. */
    static long bytes(NodeFacts node) {
        return node.all(Fact.Contents.class).stream().mapToLong(Fact.Contents::bytes).sum();
    }

    private static void mounts(NodeFacts facts, CheckLog log) {
        String node = facts.node();
        for (Fact.Unmounted volume : facts.all(Fact.Unmounted.class)) {
            log.warn(
                    ProblemCode.VOLUME_UNMOUNTED
                            .on(node)
                            .about(volume.mountPoint())
                            .with("directory", volume.directory())
                            .fixedOnNodeBy("findmnt --fstab " + shellWord(volume.mountPoint())));
        }
        for (Volume volume : facts.all(Volume.class)) {
            if (volume.readOnly()) {
                log.error(
                        ProblemCode.VOLUME_READ_ONLY
                                .on(node)
                                .about(volume.directory())
                                .with("mountPoint", volume.mountPoint())
                                .fixedOnNodeBy("journalctl --no-pager -k -p warning"));
            }
        }
    }

    /** The volumes that count as full if the application fails on this node. */
    static List<Problem> exhausted(NodeFacts facts) {
        return facts.all(Volume.class).stream()
                .filter(each -> FullVolumes.isExhausted(each.totalBytes(), each.freeBytes()))
                .map(each ->
                        shortage(ProblemCode.VOLUME_FULL, facts.node(), each)
                                .with("shortage", lowSpace(each)))
                .toList();
    }

    private static Problem shortage(ProblemCode code, String node, Volume volume) {
        return code.on(node)
                .about(volume.directory())
                .fixedOnNodeBy("df -h --output " + shellWord(volume.directory()));
    }

    private static Text lowSpace(Volume volume) {
        return phrase("volume.lowSpace", volume.freeBytes() / MIB, volume.totalBytes() / MIB);
    }

    private static void space(String node, Volume volume, CheckLog log) {
        Problem full = shortage(ProblemCode.VOLUME_FULL, node, volume);
        Problem low = shortage(ProblemCode.VOLUME_NEARLY_FULL, node, volume);
        boolean counted = volume.totalInodes() > 0;
        if (volume.freeBytes() < MIB) {
            log.error(full.with("shortage", phrase("volume.full")));
            return;
        } else if (counted && volume.freeInodes() == 0) {
            log.error(full.with("shortage", phrase("volume.noInodes")));
            return;
        }
        if (volume.freeBytes() < volume.totalBytes() / 100 * LOW_PERCENT) {
            log.warn(low.with("shortage", lowSpace(volume)));
        }
        if (counted && volume.freeInodes() < volume.totalInodes() / 100 * LOW_PERCENT) {
            Text left = phrase("volume.lowInodes", volume.freeInodes(), volume.totalInodes());
            log.warn(low.with("shortage", left));
        }
    }

    /** Only a warning, because sparse or compressed files need less space than their size. */
    private static void capacity(
            NodeFacts reference, Volume source, NodeFacts node, Volume volume, CheckLog log) {
        boolean dedicated = source.mountPoint().equals(source.directory());
        long needed =
                dedicated
                        ? source.totalBytes() - source.freeBytes()
                        : bytes(reference, volume.directory());
        long room =
                dedicated
                        ? volume.totalBytes()
                        : volume.freeBytes() + bytes(node, volume.directory());
        boolean roomIsKnown =
                dedicated
                        || node.all(Fact.Contents.class).stream()
                                .anyMatch(each -> each.directory().equals(volume.directory()));
        if (needed <= room || node.isReadyIn(ModuleState.SECOND) || !roomIsKnown) {
            return;
        }
        log.warn(
                ProblemCode.VOLUME_TOO_SMALL
                        .on(node.node())
                        .about(volume.directory())
                        .with("needed", needed / MIB)
                        .with("reference", reference.node())
                        .with("room", room / MIB));
    }

    private static long bytes(NodeFacts node, String directory) {
        return node.all(Fact.Contents.class).stream()
                .filter(contents -> contents.directory().equals(directory))
                .mapToLong(Fact.Contents::bytes)
                .sum();
    }

    private static void types(String first, Volume one, String second, Volume other, CheckLog log) {
        if (one.type().equals(other.type())) {
            return;
        }
        List<Text> limits =
                Stream.of(one.type(), other.type())
                        .map(LIMITS::get)
                        .filter(Objects::nonNull)
                        .toList();
        log.warn(
                ProblemCode.FILESYSTEMS_DIFFER
                        .on(second)
                        .about(one.directory())
                        .with("referenceType", one.type())
                        .with("reference", first)
                        .with("type", other.type())
                        .with("limits", Text.join(" ", limits)));
    }
}
