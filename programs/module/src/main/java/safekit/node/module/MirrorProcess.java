package safekit.node.module;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.DiskProblems;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.mirror.MirrorState;
import safekit.core.ha.script.RestartScope;
import safekit.core.replication.volume.ReplicationFailure;
import safekit.linux.clock.BootClock;
import safekit.linux.clock.BootId;
import safekit.node.address.Addresses;
import safekit.node.module.replication.Replication;
import safekit.node.module.report.DifferenceLog;
import safekit.node.module.report.Journal;
import safekit.node.module.report.ResourceBoard;
import safekit.node.order.ModuleStart;
import safekit.node.probe.Witnesses;
import safekit.node.script.RestartSurvey;
import safekit.node.script.Scripts;
import safekit.node.setup.ModuleSetup;
import safekit.node.store.GenerationFile;

/** Connects all parts of a running mirror module. */
final class MirrorProcess implements ModuleProcess {
    private final ModuleLoop<Event> loop;
    private final ModuleParts parts;
    private final GenerationFile generation;
    private final Replication replication;
    private final MirrorEffectExecutor executor;
    private final ClusterMove cluster;
    private final MirrorRequests requests;
    private final MirrorLinks links;
    private final DifferenceLog differences;

    /** Opens the replication of a module. */
    @FunctionalInterface
    interface DataPlane {
        /**
         * Opens the replication. Fails with the reason when a directory or the replication network
         * cannot be used.
         *
         * @param generation gives the generation record that is on this node's disk
         */
        Replication open(Supplier<GenerationRecord> generation) throws IOException;
    }

    /** Opens files and heartbeat ports. Fails with the reason when one of them cannot be used. */
    MirrorProcess(
            ModuleSetup setup,
            DataPlane dataPlane,
            Addresses addresses,
            Scripts scripts,
            Journal journal,
            Runnable reboot)
            throws IOException {
        loop = new ModuleLoop<>(setup.settings().pulseNanos(), setup.home().name(), journal);
        TaskRunner.Done done =
                (task, success, detail) ->
                        loop.raise(now -> new Event.TaskEnded(now, task, success, detail));
        parts = new ModuleParts(setup.home(), setup.config(), journal, scripts, loop, done);
        parts.missedOnlyIf(() -> !addresses.restores());
        generation = GenerationFile.open(setup.home().generationSlots(), setup.directories());
        replication = dataPlane.open(generation::generation);
        executor =
                new MirrorEffectExecutor(
                        setup, parts, loop, generation, replication, addresses, reboot);
        links = new MirrorLinks(setup, parts, loop, executor, replication);
        cluster = new ClusterMove(parts, links, setup.identity().cluster());
        differences = new DifferenceLog(journal);
        requests = new MirrorRequests(executor, replication, parts, loop);
    }

    @Override
    public void start(ModuleStart start) throws IOException {
        if (!generation.warning().isEmpty()) {
            parts.journal().trace("generation: " + generation.warning());
        }
        replication.start(new FromReplication());
        String failover = start.failover() ? "on" : "off";
        loop.post(() -> parts.board().set("usersetting.failover", failover, "safekit"));
        boolean failsOver = start.failover() && parts.maintenance().acts();
        parts.start(start);
        long bootId = BootId.read();
        boolean anchorHolds = replication.anchorHolds(generation.generation());
        loop.start(
                executor,
                now ->
                        new Event.Started(
                                now,
                                start.incarnation(),
                                generation.generation(),
                                bootId,
                                anchorHolds,
                                start.receiver(),
                                failsOver,
                                start.reservedNanos(),
                                start.order()));
        loop.post(this::maintenanceChanged);
    }

    @Override
    public void maintenanceChanged() {
        requests.applySwitches();
        executor.startAfterRepair();
    }

    @Override
    public void close() throws IOException {
        loop.stop(FORCED);
        parts.stop();
        links.close();
        replication.close();
        generation.close();
        parts.close();
    }

    // ---- what safeadmin asks

    @Override
    public ModuleParts parts() {
        return parts;
    }

    @Override
    public EffectExecutor executor() {
        return executor;
    }

    @Override
    public void onClusterView(ClusterView view) {
        executor.sync().clusterSeen(view.others());
        cluster.onClusterView(view);
        links.onClusterView(view);
        differences.seen(view.warnings(), System.nanoTime());
    }

    @Override
    public String pulse() {
        MirrorState state = executor.state();
        return "%s %s %s %d %s%s"
                .formatted(
                        state.phase().label(),
                        state.shown().state(),
                        state.shown().substate(),
                        state.incarnation(),
                        state.generation().consistent() ? "consistent" : "mixture",
                        state.ends() ? " ends" : "");
    }

    @Override
    public Condition condition() {
        MirrorState state = executor.state();
        ResourceBoard board = parts.board();
        String percent = board.value("rfs.rei_progress");
        // 100% is left over from the previous resync.
        boolean copies = percent.matches("[0-9]{1,2}%") && state.shown().state().serves();
        return Condition.running(
                        state.shown(),
                        state.generation().directories() == 0
                                ? Condition.Copy.NONE
                                : Condition.copy(
                                        state.generation(),
                                        board.value("rfs.uptodate").equals(Resources.UP)),
                        copies ? Integer.parseInt(percent.substring(0, percent.length() - 1)) : -1,
                        state.diskHangs() && !state.phase().hasRole()
                                ? DiskProblems.RULE
                                : state.waitsFor())
                .withObstacle(state.obstacle())
                .withUse(state.use())
                .withCommit(executor.commitState())
                .withProtection(executor.protectionState());
    }

    @Override
    public Replication.Move prepare(ModuleConfig next) throws IOException {
        Replication.Move connections = links.links(cluster);
        RestartSurvey survey = RestartSurvey.of(parts.home(), parts.config(), next);
        RestartScope scope = survey.scope();
        long directories = ModuleSetup.directories(next);
        return () -> {
            boolean remounts = directories != generation.generation().directories();
            if (remounts) {
                links.requireAlone();
                replication.markAdded(next.replication());
            }
            connections.make();
            reconfigure(next);
            if (remounts && !scope.isWhole()) {
                executor.repeatAfterMount(survey);
            }
            executor.happened(new Event.Reconfigured(BootClock.nanos(), directories, scope));
        };
    }

    @Override
    public void reconfigure(ModuleConfig next) {
        ModuleConfig taken = parts.reconfigure(next);
        executor.reconfigure(taken, Witnesses.of(taken.checkers(), links.timeout()));
        if (taken.rfs() != null) {
            replication.tune(taken.rfs());
        }
    }

    @Override
    public ClusterMove cluster() {
        return cluster;
    }

    /** Begins a scheduled synchronization when an administrator sets {@code rfs.syncat} to up. */
    @Override
    public void assigned(String name, String value) {
        if (name.equals("rfs.syncat")) {
            loop.raise(now -> new Event.SyncDue(now, value.equals(Resources.UP)));
        }
    }

    @Override
    public void ask(List<String> words, Consumer<Requests.Answer> answer) {
        requests.answer(words, answer);
    }

    // ---- what happens

    private final class FromReplication implements Replication.Events {
        @Override
        public void raise(LongFunction<Event> event) {
            loop.raise(event);
        }

        @Override
        public void cannotReplicate(Problem why) {
            parts.problems().raise(ReplicationFailure.KEY, why);
        }

        @Override
        public void recovered() {
            parts.problems().clear(ReplicationFailure.KEY);
        }

        @Override
        public void mountFailed(String why) {
            loop.post(() -> {
                parts.journal().write(Message.PRINT_EVENT.line(why).from("heart"));
                executor.submitAutomatic(Command.stopstart, MirrorEffectExecutor.BY_MOUNT);
            });
        }

        @Override
        public void remountNeeded(String why) {
            loop.post(() -> {
                parts.journal().write(Message.PRINT_EVENT.line(why).from("heart"));
                executor.restartOnThisNode();
            });
        }
    }
}
