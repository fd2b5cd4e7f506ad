package safekit.node.admin.history;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.history.HistoryStore;
import safekit.api.history.PointValue;
import safekit.core.replication.replica.HistoryPlan;
import safekit.core.replication.replica.PointName;
import safekit.core.replication.replica.PointTimes;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.linux.concurrent.Deadline;
import safekit.node.admin.monitoring.StatusHandlers;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.replica.Failures;
import safekit.node.admin.replica.Nodes;
import safekit.node.admin.replica.PointChoice;

/** Creates and deletes the recovery points that have names. */
record NamedPoints(Histories histories, StoreKeeper stores, StatusHandlers status) {
    /** The hook of a package manager waits 30 s for everything. */
    private static final Duration MARK_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(500);
    private static final int MAX_DAYS = 3650;

    void register(Handlers handlers) {
        handlers.addAction(HistoryOperations.CREATE, this::create);
        handlers.addAction(HistoryOperations.MARK, this::mark);
        handlers.add(HistoryOperations.TAKE, this::takeHere);
        handlers.add(
                HistoryOperations.KEEP,
                call -> new PointValue(histories.storeHere(call.module()).keep(call)));
        handlers.addAction(
                HistoryOperations.SPARE, call -> histories.storeHere(call.module()).spare(call));
        handlers.addAction(HistoryOperations.DELETE, this::delete);
    }

    private void create(Call call) throws IOException, CommandFailed {
        HistoryPlan plan = histories.required(call.module());
        String name = call.get(HistoryOperations.NAME).strip();
        int days = call.get(HistoryOperations.DAYS);
        CommandFailed.require(
                PointName.isValid(name),
                "a name begins with a letter, and has at most 64 letters, digits, dots, hyphens and underscores");
        CommandFailed.require(
                days >= 0 && days <= MAX_DAYS, "--days must be between 0 and " + MAX_DAYS);
        String time =
                call.has(ReplicaOperations.AT) || call.has(ReplicaOperations.POINT)
                        ? PointChoice.time(
                                histories.ask(plan, Nodes.QUERY_TIMEOUT).points(),
                                call,
                                "history",
                                "point list")
                        : take(call, Deadline.never());
        var request =
                keeping(plan, time)
                        .with(HistoryOperations.NAME, name)
                        .with(HistoryOperations.DAYS, days);
        var _ = histories.nodes().ask(plan.node(), request, Nodes.QUERY_TIMEOUT);
        call.step(
                "The recovery point %1$s is kept %2$s. Return to it with: safekit point rollback %1$s -m %3$s"
                        .formatted(
                                name,
                                days == 0 ? "until you delete it" : "for %d days".formatted(days),
                                plan.module()));
    }

    /** The step that follows must not depend on the history, so a failure is only a warning. */
    private void mark(Call call) throws IOException, CommandFailed {
        HistoryPlan plan = histories.find(call.module());
        if (plan == null || primary(call).isEmpty()) {
            return;
        }
        String occasion = call.get(HistoryOperations.OCCASION);
        try {
            if (!histories.nodes().isOnline(plan.node())) {
                throw new CommandFailed(Code.UNREACHABLE, plan.node() + " cannot be reached");
            }
            String name = keepBefore(occasion, plan, take(call, Deadline.after(MARK_TIMEOUT)));
            call.warn(
                    "%1$s: to undo this %2$s, run: safekit point rollback %3$s -m %1$s"
                            .formatted(plan.module(), occasion, name));
        } catch (IOException | CommandFailed e) {
            call.warnWithLabel(
                    "%s has no named recovery point from before this %s: %s"
                            .formatted(plan.module(), occasion, Failures.reason(e)));
        }
    }

    /** Returns the name that the point has got. */
    String keepBefore(String occasion, HistoryPlan plan, String time)
            throws IOException, CommandFailed {
        var request =
                keeping(plan, time)
                        .with(HistoryOperations.OCCASION, occasion)
                        .with(HistoryOperations.DAYS, PointName.AUTOMATIC_DAYS);
        return histories.nodes().ask(plan.node(), request, Nodes.QUERY_TIMEOUT).value();
    }

    private static Arguments<PointValue> keeping(HistoryPlan plan, String time) {
        return HistoryOperations.KEEP.forModule(plan.module()).with(ReplicaOperations.POINT, time);
    }

    private Optional<String> primary(Call call) throws IOException, CommandFailed {
        return histories.context().states().of(call.module()).state().serves()
                ? Optional.of(histories.nodes().own())
                : status.lastKnown().primariesOf(call.module()).stream().findFirst();
    }

    private String take(Call call, Deadline end) throws IOException, CommandFailed {
        String primary =
                primary(call)
                        .orElseThrow(() ->
                                new CommandFailed(
                                                Code.CONFLICT,
                                                call.module()
                                                        + " has no primary that could send its data")
                                        .advise(
                                                "start it, or name its last recovery point with --at 0s"));
        return histories
                .context()
                .client()
                .askWhile(
                        primary,
                        HistoryOperations.TAKE.forModule(call.module()),
                        POLL,
                        () -> {
                            if (end.hasPassed()) {
                                throw new CommandFailed(
                                        Code.TIMEOUT, "the history is not up to date");
                            }
                            return !call.isCancelled();
                        })
                .value();
    }

    private PointValue takeHere(Call call) throws IOException, CommandFailed {
        var feed = new HistoryFeed(histories.nodes(), histories.context().configured(call));
        feed.syncMounts();
        return new PointValue(feed.takePoint(histories.required(call.module()), call));
    }

    private void delete(Call call) throws IOException, CommandFailed {
        CommandFailed.require(
                Stream.of(HistoryOperations.NAME, HistoryOperations.BEFORE, HistoryOperations.SINCE)
                                .filter(call::has)
                                .count()
                        == 1,
                "point delete needs one of a name, --before and --since");
        HistoryPlan plan = histories.required(call.module());
        if (!plan.node().equals(histories.nodes().own())) {
            histories.nodes().forward(plan.node(), call);
            return;
        }
        NamedStore store = histories.storeHere(call.module());
        if (call.has(HistoryOperations.NAME)) {
            deleteNamed(store, call.get(HistoryOperations.NAME).strip(), call);
        } else if (call.has(HistoryOperations.BEFORE)) {
            long limit = PointChoice.past(call.get(HistoryOperations.BEFORE)).toEpochMilli();
            report(
                    store.deleteUnnamed(
                            PointTimes.before(
                                    limit, store.points().points(), System.currentTimeMillis())),
                    call);
        } else {
            long limit = PointChoice.past(call.get(HistoryOperations.SINCE)).toEpochMilli();
            stores.withoutReceiver(call.module(), () -> deleteSince(limit, store, call));
        }
    }

    /** The newest point stays without its name, because the next catch-up starts from it. */
    private static void deleteNamed(NamedStore store, String name, Call call)
            throws IOException, CommandFailed {
        String time =
                store.describe().names().stream()
                        .filter(each -> each.name().equals(name))
                        .map(HistoryStore.NamedPoint::point)
                        .findFirst()
                        .orElseThrow(() -> Histories.missing("named '%s'".formatted(name), call));
        store.forget(name);
        int _ =
                store.deleteUnnamed(
                        store.points().points().stream()
                                .skip(1)
                                .filter(each -> each.time().equals(time))
                                .toList());
        call.step("The recovery point %s is no longer kept".formatted(name));
    }

    /** The working copy has those changes too, so it returns to the last point before them. */
    private static void deleteSince(long limit, NamedStore store, Call call)
            throws IOException, CommandFailed {
        List<RecoveryPoint> points = store.points().points();
        RecoveryPoint last =
                PointTimes.upTo(limit, points, RecoveryPoint::epochMillis)
                        .orElseThrow(() ->
                                Histories.missing(
                                        "from before that time, and one must stay", call));
        store.points().rollBack(last);
        store.forgetUpgradesAfter(last);
        report(store.deleteUnnamed(points.subList(0, points.indexOf(last))), call);
    }

    private static void report(int deleted, Call call) {
        call.step(
                "Recovery points deleted: %d. Their space becomes free in the background"
                        .formatted(deleted));
    }
}
