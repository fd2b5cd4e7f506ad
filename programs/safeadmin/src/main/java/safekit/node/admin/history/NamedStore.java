package safekit.node.admin.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.history.HistoryStore;
import safekit.core.replication.replica.PointName;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.linux.concurrent.Deadline;
import safekit.linux.file.DurableFile;
import safekit.linux.file.VolumeSpace;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.replica.store.PointStore;

/** The recovery points of a history on this node, with their names. Thread-safe. */
record NamedStore(PointStore points) {
    /** For each store: guards its names, and keeps a point from being deleted while it gets one. */
    private static final Map<Path, Object> MONITORS = new ConcurrentHashMap<>();

    /** For each store: the point that the last rollback has chosen. */
    private static final Map<Path, Spared> SPARED = new ConcurrentHashMap<>();

    private record Spared(long number, Deadline end) {}

    /** The content of the file {@code names}. */
    public record Names(List<PointName> all) {}

    private Path file() {
        return points.root().resolve("names");
    }

    private Object monitor() {
        return MONITORS.computeIfAbsent(points.root(), _ -> new Object());
    }

    /** The newest first. A name never outlasts its point. */
    private List<PointName> names() throws IOException {
        return Files.exists(file())
                ? Json.read(Names.class, Files.readString(file())).all()
                : List.of();
    }

    private void store(List<PointName> names) throws IOException {
        DurableFile.write(file(), Json.write(new Names(names)));
    }

    HistoryStore describe() throws IOException {
        List<PointName> names = names();
        List<RecoveryPoint> all = points.points();
        var named = new ArrayList<HistoryStore.NamedPoint>();
        for (RecoveryPoint point : all) {
            for (PointName each : names) {
                if (each.number() == point.number()) {
                    named.add(
                            new HistoryStore.NamedPoint(
                                    each.name(),
                                    point.time(),
                                    each.expiresMillis() == 0
                                            ? null
                                            : RecoveryPoint.secondOf(each.expiresMillis())));
                }
            }
        }
        VolumeSpace space = points.space();
        return new HistoryStore(
                points.root().toString(),
                space.totalBytes(),
                space.freeBytes(),
                all.stream().map(RecoveryPoint::time).toList(),
                named);
    }

    RecoveryPoint at(String time, Call call) throws IOException, CommandFailed {
        return points.points().stream()
                .filter(each -> each.time().equals(time))
                .findFirst()
                .orElseThrow(() -> Histories.missing("of %s any more".formatted(time), call));
    }

    RecoveryPoint chosen(Call call) throws IOException, CommandFailed {
        return at(Histories.chosen(describe(), call), call);
    }

    /** {@code point keep}. */
    String keep(Call call) throws IOException, CommandFailed {
        synchronized (monitor()) {
            RecoveryPoint point = at(call.get(ReplicaOperations.POINT), call);
            var names = new ArrayList<>(names());
            String name =
                    call.has(HistoryOperations.OCCASION)
                            ? PointName.next(
                                    "before-" + call.get(HistoryOperations.OCCASION), names)
                            : call.get(HistoryOperations.NAME);
            if (names.stream().anyMatch(each -> each.name().equals(name))) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "%s has a recovery point named %s".formatted(call.module(), name))
                        .advise(
                                "choose another name, or first run %s",
                                "safekit point delete %s -m %s".formatted(name, call.module()));
            }
            if (PointName.exceedsLimit(name, names)) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "%d upgrades have named points already"
                                        .formatted(PointName.MAX_UPGRADES))
                        .advise("%s shows them", "safekit point list -m " + call.module());
            }
            long lifetime = Duration.ofDays(call.get(HistoryOperations.DAYS)).toMillis();
            names.addFirst(
                    new PointName(
                            name,
                            point.number(),
                            lifetime == 0 ? 0 : System.currentTimeMillis() + lifetime));
            store(names);
            return name;
        }
    }

    void thin(int keepHours) throws IOException {
        synchronized (monitor()) {
            List<RecoveryPoint> all = points.points();
            List<PointName> names = names();
            long now = System.currentTimeMillis();
            List<PointName> valid =
                    names.stream().filter(each -> !each.hasExpired(all, now)).toList();
            if (valid.size() < names.size()) {
                store(valid);
            }
            var spared = new HashSet<>(numbers(valid));
            Spared chosen = SPARED.get(points.root());
            if (chosen != null && !chosen.end.hasPassed()) {
                spared.add(chosen.number);
            }
            points.thin(keepHours, spared);
        }
    }

    /** {@code point spare}. The points that a rollback takes itself could push out its target. */
    void spare(Call call) throws IOException, CommandFailed {
        synchronized (monitor()) {
            long number = at(call.get(ReplicaOperations.POINT), call).number();
            SPARED.put(points.root(), new Spared(number, Deadline.after(Duration.ofHours(6))));
        }
    }

    void forget(String name) throws IOException {
        synchronized (monitor()) {
            store(names().stream().filter(each -> !each.name().equals(name)).toList());
        }
    }

    /** Ransomware in a whole server could have had its points named. */
    void forgetUpgradesAfter(RecoveryPoint last) throws IOException {
        synchronized (monitor()) {
            var names = new ArrayList<>(names());
            names.removeIf(
                    each -> each.number() > last.number() && PointName.isOfUpgrade(each.name()));
            store(names);
        }
    }

    /** Deletes those of the points that have no name and no reader, and returns how many. */
    int deleteUnnamed(List<RecoveryPoint> unwanted) throws IOException {
        synchronized (monitor()) {
            Set<Long> named = numbers(names());
            int deleted = 0;
            for (RecoveryPoint each : unwanted) {
                deleted += !named.contains(each.number()) && points.delete(each) ? 1 : 0;
            }
            return deleted;
        }
    }

    private static Set<Long> numbers(List<PointName> names) {
        return names.stream().map(PointName::number).collect(Collectors.toSet());
    }
}
