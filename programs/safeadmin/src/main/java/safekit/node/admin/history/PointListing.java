package safekit.node.admin.history;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.history.PointFiles;
import safekit.api.history.PointFiles.Item;
import safekit.core.config.module.ModuleConfig;
import safekit.core.replication.replica.HistoryPlan;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.linux.concurrent.Deadline;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handler;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.replica.store.PointStore;

/** {@code point files} and {@code point changes}, by the paths that the application knows. */
record PointListing(Histories histories) {
    private static final Duration TIMEOUT = Duration.ofHours(1);

    void register(Handlers handlers) {
        handlers.add(
                HistoryOperations.FILES,
                call -> atStore(HistoryOperations.FILES, this::files, call));
        handlers.add(
                HistoryOperations.CHANGES,
                call -> atStore(HistoryOperations.CHANGES, this::changes, call));
    }

    private PointFiles atStore(Operation<PointFiles> operation, Handler<PointFiles> here, Call call)
            throws IOException, CommandFailed {
        HistoryPlan plan = histories.required(call.module());
        if (plan.node().equals(histories.nodes().own())) {
            return here.run(call);
        }
        var request =
                operation
                        .forModule(plan.module())
                        .with(ReplicaOperations.POINT, histories.chosen(call))
                        .with(HistoryOperations.PATH, call.find(HistoryOperations.PATH));
        Deadline end = Deadline.after(TIMEOUT);
        return histories
                .context()
                .client()
                .askWhile(
                        plan.node(),
                        request,
                        Duration.ofSeconds(1),
                        () -> !call.isAbandoned() && !end.hasPassed());
    }

    private PointFiles files(Call call) throws IOException, CommandFailed {
        NamedStore store = histories.storeHere(call.module());
        RecoveryPoint point = store.chosen(call);
        String directory = Path.of("/", call.text(HistoryOperations.PATH)).normalize().toString();
        var items = new ArrayList<Item>();
        try (var reading = store.points().read(point);
                var listing =
                        new FileListing(
                                histories.context().home(),
                                store.points(),
                                reading.tree(),
                                directory,
                                false,
                                call)) {
            while (listing.peek() != null && items.size() <= PointFiles.MAX_FILES) {
                items.add(listing.take());
            }
            if (listing.isMissing()) {
                throw missing(directory);
            }
        }
        items.removeIf(each -> each.path().equals("/" + PointStore.CONFIGURATION));
        return result(point, items);
    }

    private PointFiles changes(Call call) throws IOException, CommandFailed {
        NamedStore store = histories.storeHere(call.module());
        RecoveryPoint point = store.chosen(call);
        var changes = new TreeMap<String, Item>();
        try (var old = store.points().read(point);
                var current = store.points().read(store.points().points().getFirst())) {
            for (String directory : compared(call)) {
                try (var then =
                                new FileListing(
                                        histories.context().home(),
                                        store.points(),
                                        old.tree(),
                                        directory,
                                        true,
                                        call);
                        var now =
                                new FileListing(
                                        histories.context().home(),
                                        store.points(),
                                        current.tree(),
                                        directory,
                                        true,
                                        call)) {
                    merge(then, now, changes);
                    if (then.isMissing() && now.isMissing()) {
                        throw missing(directory);
                    }
                }
            }
        }
        return result(point, List.copyOf(changes.values()));
    }

    /** The requested directory, or else the replicated ones below it. */
    private List<String> compared(Call call) throws IOException, CommandFailed {
        ModuleConfig config = histories.context().modules().requiredConfig(call.module());
        Path wanted = Path.of("/", call.text(HistoryOperations.PATH)).normalize();
        List<String> below =
                FreedDirectories.of(config).stream()
                        .filter(each -> each.startsWith(wanted))
                        .map(Path::toString)
                        .toList();
        return below.isEmpty() || config.kind().root().isPresent()
                ? List.of(wanted.toString())
                : below;
    }

    private static void merge(FileListing then, FileListing now, Map<String, Item> changes)
            throws IOException {
        while (changes.size() <= PointFiles.MAX_FILES) {
            String earlier = then.peek();
            String later = now.peek();
            if (earlier == null && later == null) {
                return;
            }
            int order = earlier == null ? 1 : later == null ? -1 : earlier.compareTo(later);
            Item old = order <= 0 ? then.take() : null;
            Item current = order >= 0 ? now.take() : null;
            if (old != null && current == null) {
                changes.merge(old.path(), old.with("deleted"), (_, _) -> old.with("changed"));
            } else if (old == null && current != null) {
                changes.merge(
                        current.path(),
                        current.with("added"),
                        (stored, _) -> stored.with("changed"));
            }
        }
    }

    private static CommandFailed missing(String directory) {
        return new CommandFailed(Code.NOT_FOUND, "the recovery point has no directory " + directory)
                .advise("give its full path, without symbolic links");
    }

    private static PointFiles result(RecoveryPoint point, List<Item> items) {
        return new PointFiles(
                point.time(),
                items.stream().limit(PointFiles.MAX_FILES).toList(),
                items.size() > PointFiles.MAX_FILES);
    }
}
