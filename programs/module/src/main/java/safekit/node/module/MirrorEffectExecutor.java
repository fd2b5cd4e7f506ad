package safekit.node.module;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.base.DisplayState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleRules;
import safekit.core.config.module.replication.Rfs;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.status.CommitState;
import safekit.core.diagnostics.status.ConfiguredProtection;
import safekit.core.diagnostics.status.ProtectionState;
import safekit.core.diagnostics.status.ProtectionWatch;
import safekit.core.diagnostics.status.StaleState;
import safekit.core.ha.failover.DefaultRules;
import safekit.core.ha.failover.RuleAction;
import safekit.core.ha.failover.RuleEvaluator;
import safekit.core.ha.failover.RuleSet;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.SyncPolicy;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.Effect;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.mirror.Mirror;
import safekit.core.ha.mirror.MirrorState;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.ha.mirror.Phase;
import safekit.core.ha.mirror.TakeoverForecast;
import safekit.core.ha.mirror.Task;
import safekit.core.ha.recovery.Observation;
import safekit.core.ha.recovery.Standby;
import safekit.core.ha.script.Family;
import safekit.core.ha.script.RestartScope;
import safekit.core.ha.script.ScriptTable;
import safekit.core.protocol.wire.ResourcesCodec;
import safekit.linux.clock.BootClock;
import safekit.node.address.Addresses;
import safekit.node.address.Lease;
import safekit.node.heartbeat.Heartbeats;
import safekit.node.heartbeat.StoredRivalKey;
import safekit.node.module.replication.Replication;
import safekit.node.module.report.FailoverFigures;
import safekit.node.module.report.ReplicationFigures;
import safekit.node.probe.Witnesses;
import safekit.node.problem.ProblemBoard;
import safekit.node.script.RestartSurvey;
import safekit.node.setup.ModuleSetup;
import safekit.node.store.GenerationFile;

/** Runs a mirror's state machine and executes its effects. Confined to the event loop. */
final class MirrorEffectExecutor extends EffectExecutor implements ModuleLoop.Machine<Event> {
    /** The author that SafeKit 8 logs for a restart because of a mount. */
    static final String BY_MOUNT = "nfsadmin";

    private static final ModuleCommand RESTART_AFTER_REPAIR =
            new ModuleCommand(Command.restart, false, "called by repair", false, "");

    private final GenerationFile generationFile;
    private final Replication replication;
    private final Addresses addresses;
    private final SyncWatch sync;
    private final ModuleLoop<Event> loop;
    private final RuleEvaluator rules;
    private final PeerResources peer;
    private final PeerHardware hardware;
    private final ReplicationFigures figures;
    private final FailoverFigures failovers;
    private final DiskWatch disk;
    private final StoredRivalKey rivalKey;
    private final ArbiterLink arbiter;
    private final FencingLink fencing;
    private final SegmentLinks segment;
    private @Nullable Heartbeats heartbeats;
    private Witnesses witnesses;
    private @Nullable Rfs rfs;
    private final AtomicReference<@Nullable RestartSurvey> afterMount = new AtomicReference<>();
    private final ProtectionWatch protectionWatch = new ProtectionWatch();
    private ConfiguredProtection protection;
    private volatile MirrorState state;
    private boolean rolesKept;
    private boolean restartsWhenAlone;

    MirrorEffectExecutor(
            ModuleSetup setup,
            ModuleParts parts,
            ModuleLoop<Event> loop,
            GenerationFile generationFile,
            Replication replication,
            Addresses addresses,
            Runnable reboot)
            throws IOException {
        super(parts, reboot);
        this.generationFile = generationFile;
        this.replication = replication;
        this.addresses = addresses;
        this.loop = loop;
        rfs = setup.config().rfs();
        sync = new SyncWatch(rfs, parts);
        state = MirrorState.idle(setup.settings(), generationFile.generation());
        Duration timeout = Duration.ofNanos(setup.settings().timeoutNanos());
        witnesses = Witnesses.of(setup.config().checkers(), timeout);
        protection = ConfiguredProtection.of(setup.config());
        RuleSet all = ModuleRules.of(setup.config());
        rules = new RuleEvaluator(all, this);
        peer = new PeerResources(all, this::sendResources);
        hardware = new PeerHardware(setup.home(), this::sendResources);
        figures = new ReplicationFigures(parts.board());
        arbiter = new ArbiterLink(parts, loop);
        fencing = new FencingLink(parts, loop);
        segment = new SegmentLinks(parts, loop, addresses, this::state, replication::changes);
        failovers = new FailoverFigures(parts.board());
        disk = new DiskWatch(replication.probe(), setup.config().replication(), parts, loop);
        if (rfs != null) {
            parts.problems()
                    .addSource(
                            "the mounts",
                            () -> replication.checkMounts(parts.maintenance().acts()));
        }
        rivalKey =
                new StoredRivalKey(
                        setup.home().userVar().resolve("rival.key"),
                        problem -> parts.journal().write(Message.PRINT_EVENT.line(problem)));
    }

    SyncWatch sync() {
        return sync;
    }

    ArbiterLink arbiter() {
        return arbiter;
    }

    FencingLink fencing() {
        return fencing;
    }

    SegmentLinks segment() {
        return segment;
    }

    StoredRivalKey rivalKey() {
        return rivalKey;
    }

    /** Null if the module replicates nothing. */
    @Nullable CommitState commitState() {
        return rfs == null ? null : figures.commitState(rfs);
    }

    ProtectionState protectionState() {
        return protectionWatch.observe(
                protection, state.shown(), parts.board()::value, System.nanoTime());
    }

    /** Connects the heartbeats. They need this object, so they are opened after it. */
    void connect(Heartbeats opened) {
        heartbeats = opened;
    }

    /**
     * Takes the failover rules and witnesses of another configuration. The resources that rules
     * need from the peer come from {@code <failover>}, which cannot change while the module runs.
     */
    void reconfigure(ModuleConfig next, Witnesses others) {
        rules.reconfigure(ModuleRules.of(next));
        witnesses = others;
        rfs = next.rfs();
        protection = ConfiguredProtection.of(next);
        loop.raise(now -> new Event.WitnessConfigured(now, others.any()));
        if (!others.any()) {
            loop.post(() -> parts.board().remove(DefaultRules.WITNESS));
        }
    }

    /** The current state of the state machine. */
    MirrorState state() {
        return state;
    }

    // ---- the machine

    @Override
    public void happened(Event event) {
        if (event instanceof Event.TaskEnded) {
            parts.windows().ended();
        }
        boolean during = event instanceof Event.TaskEnded || state.inTransition();
        Mirror.Step step = Mirror.step(state, event);
        boolean begins = step.next().phase() == Phase.STARTING && state.phase() != Phase.STARTING;
        Phase before = state.phase();
        if (TakeoverForecast.isImminent(state, step.next())) {
            addresses.expect();
        }
        state = step.next();
        parts.journal().event(during, state.inTransition());
        if (!step.reason().isEmpty()) {
            parts.journal().trace(state.phase().label() + ": " + step.reason());
        }
        for (Effect effect : step.effects()) {
            execute(effect);
        }
        fencing.review(state);
        segment.watchClients();
        failovers.observe(before, state, System.nanoTime());
        rivalKey.inSessionWith(state.sessionPeer());
        parts.windows().show();
        if (parts.maintenance().isStartDue()) {
            loop.post(this::startAfterRepair);
        }
        if (restartsWhenAlone && state.phase() != Phase.PRIMARY) {
            restartsWhenAlone = false;
            loop.post(() -> submitAutomatic(Command.stopstart, BY_MOUNT));
        }
        if (begins) {
            parts.processes().begins();
            // Before the scripts of the start are over, because the start must wait for the rules.
            evaluate();
        }
    }

    @Override
    public void timePassed(long nowNanos) {
        happened(new Event.Tick(nowNanos));
        lease(nowNanos);
    }

    private void lease(long decidedAt) {
        addresses.lease(
                new Lease(decidedAt, state.addressLifetimeNanos(), state.renewsAddresses()));
    }

    @Override
    public long nextDeadline() {
        return TakeoverForecast.nextDeadline(state);
    }

    private void execute(Effect effect) {
        switch (effect) {
            case Effect.Persist(var generation) -> persist(generation);
            case Effect.SendHeartbeat heartbeat -> {
                Objects.requireNonNull(heartbeats).send(heartbeat.heartbeat());
                replication.execute(heartbeat);
            }
            case Effect.SendRivalStatus(var heartbeat) ->
                    Objects.requireNonNull(heartbeats).sendToRival(heartbeat);
            case Effect.SendToArbiter(var request) -> arbiter.submit(request);
            case Effect.AskWitness(var address) -> segment.askWitness(address);
            case Effect.AskForAddress(long tag) -> segment.askForAddress(tag);
            case Effect.FencePeer(long token) -> fencing.fence(token);
            case Effect.TestFenceDevice(long token) -> fencing.test(token);
            case Effect.TestWitness(long token) ->
                    witnesses.ask(reached ->
                            loop.raise(now -> new Event.WitnessTested(now, token, reached)));
            case Effect.Run run -> begin(run);
            case Effect.KillScript _ -> parts.scripts().kill();
            case Effect.AnnounceAddresses _ -> addresses.announceAgain();
            case Effect.DropAddressesNow _ -> {
                parts.windows().cutOff();
                dropAddresses();
            }
            case Effect.Acknowledge(var rule) when rule == Effect.AckRule.NOTHING -> {
                replication.execute(effect);
                parts.scripts().roleLost();
            }
            case Effect.Reply(long token, String error) -> reply(token, error);
            case Effect.Log(var line) -> parts.journal().write(line.in(parts.home().name()));
            case Effect.SetResource(String name, String value, String by) ->
                    parts.board().set(name, value, by);
            case Effect.Exit(boolean forced) ->
                    loop.stop(forced ? ModuleProcess.FORCED : ModuleProcess.ENDED);
            default -> replication.execute(effect);
        }
    }

    /** To the state machine, a start script that a repair skips is one that has succeeded. */
    private void begin(Effect.Run run) {
        String script = run.step() instanceof Task.Script(var call) ? call.name() : "";
        boolean skipped = parts.maintenance().skips(script);
        if (skipped && script.equals(Family.prim.start())) {
            parts.journal()
                    .write(
                            Message.PRINT_EVENT
                                    .line("start_prim is skipped: the module is under repair")
                                    .from("heart"));
        }
        parts.stepBegins(skipped ? "" : script);
        parts.tasks().run(run.task(), () -> skipped || runTask(run.step()));
    }

    /**
     * A {@code stopstart} without a failover, which could lead to a node with even less space. A
     * primary first drops its secondary, so that it stops as the only node with current data.
     */
    void restartOnThisNode() {
        if (state.phase() != Phase.PRIMARY) {
            submitAutomatic(Command.stopstart, BY_MOUNT);
            return;
        }
        restartsWhenAlone = true;
        long session = state.session();
        loop.raise(now -> new Event.Stalled(now, session, "the module restarts on this node"));
    }

    /**
     * Starts the application after a repair. The process does this itself, so that it cannot stay
     * primary without its application if the command that ends the repair is interrupted.
     */
    void startAfterRepair() {
        if (parts.maintenance().isStartDue() && accepts(RESTART_AFTER_REPAIR)) {
            parts.journal().begins();
            decide(RESTART_AFTER_REPAIR, _ -> {});
        }
    }

    /**
     * A slow disk is no hang (docs/decisions/050-a-slow-disk-is-no-hang.md). With a witness, the
     * secondary waits for as long as the addresses answer, so they are renewed during the write.
     */
    private void persist(GenerationRecord generation) {
        boolean renews = state.settings().protection().isWitness();
        long begun = BootClock.nanos();
        if (renews) {
            lease(begun + state.settings().timeoutNanos() / 2);
        }
        try {
            generationFile.write(generation);
        } catch (IOException e) {
            throw new UncheckedIOException("the generation record cannot be written", e);
        }
        if (renews) {
            lease(begun);
        }
    }

    /**
     * Removes the virtual addresses. When one stays, the process ends, and safeadmin cleans up
     * before the peer takes the address.
     */
    private void dropAddresses() {
        try {
            addresses.drop();
        } catch (IOException e) {
            throw new UncheckedIOException("a virtual address cannot be removed", e);
        }
    }

    /**
     * Unmounts the directories. When that fails, the process ends, because a directory that is half
     * unmounted could not be served again.
     */
    private void unmount() {
        afterMount.set(null);
        try {
            replication.unmount();
        } catch (IOException e) {
            throw new UncheckedIOException("a directory cannot be unmounted", e);
        }
    }

    void repeatAfterMount(RestartSurvey survey) {
        afterMount.set(survey);
    }

    /** The event precedes the end of the mount's task, so no resync can begin in between. */
    private void restartLateUsers() throws IOException {
        RestartSurvey survey = afterMount.getAndSet(null);
        if (survey != null) {
            RestartScope late = survey.directoryUsers();
            loop.raise(now -> new Event.Reconfigured(now, state.generation().directories(), late));
        }
    }

    /** Executes a step of a transition, on the thread of the {@link TaskRunner}. */
    private boolean runTask(Task step) throws IOException {
        switch (step) {
            case Task.Script(var call) -> {
                boolean hasSyncedFiles = parts.config().replication().fileStore().isPresent();
                if (hasSyncedFiles
                        && List.of(Family.prim.start(), Family.second.start())
                                .contains(call.name())) {
                    FileSync.run(parts.home(), parts.journal()::write);
                }
                boolean succeeded = parts.scripts().run(call);
                if (hasSyncedFiles && call.name().equals(Family.prim.stop())) {
                    FileSync.run(parts.home(), parts.journal()::write);
                }
                return succeeded;
            }
            case Task.Check _ -> replication.check();
            case Task.SaveOwnFiles _ ->
                    replication.saveOwnFiles(() -> state.phase() != Phase.WAITING);
            case Task.Mount _ -> {
                // The duplicate address check runs while the directories are being mounted.
                if (!state.addressed()) {
                    addresses.expect();
                }
                replication.mount();
                restartLateUsers();
            }
            case Task.SyncImages _ -> replication.syncImages(() -> state.phase() == Phase.PRIMARY);
            case Task.UnmountImages _ -> replication.unmountImages();
            case Task.FinishWrites _ -> replication.finishWrites();
            case Task.Unmount _ -> unmount();
            case Task.TakeAddresses _ -> addresses.claim();
            case Task.DropAddresses _ -> dropAddresses();
            case Task.Reach _ -> throw new Check.BrokenInvariant("milestones stay in core");
        }
        return true;
    }

    @Override
    public void onTick() {
        figures.showRefused(Objects.requireNonNull(heartbeats)::refused, replication::refused);
        figures.showStream(state.phase(), replication::figures);
        sync.onTick(state, System.currentTimeMillis());
        if (sync.due(LocalDateTime.now(ZoneId.systemDefault()))) {
            loop.raise(time -> new Event.SyncDue(time, true));
        }
        figures.showResync(replication::progress);
        addresses.report((name, value) -> parts.board().set(name, value, "vipplug"));
        peer.publish(parts.board().snapshot(), System.nanoTime());
        hardware.publish();
        disk.onTick(state);
        segment.onTick(this::sendResources);
        String module = parts.home().name();
        ProblemBoard problems = parts.problems();
        problems.replace("heartbeats", StaleState.ofPeer(module, state));
        problems.replace("networks", StaleState.ofNetworks(module, state, parts.board()::value));
        problems.replace("failover", failovers.problems(module, state, System.nanoTime()));
        evaluate();
        submitPending();
        applyRoleHold();
        parts.onTick(state.shown(), ScriptTable.Options.MIRROR);
    }

    private void evaluate() {
        boolean peerKnown = !parts.board().value("state.remote").startsWith("UNKNOWN");
        rules.evaluate(
                BootClock.nanos() / 1_000_000,
                state.phase().waits(),
                // A blocked primary has lost its address and its writes, so its checkers fail too.
                ready() && !state.isBlocked(),
                peer.with(parts.board().snapshot(), peerKnown),
                parts.checkersOn());
    }

    private void sendResources(Map<String, String> values) {
        Objects.requireNonNull(heartbeats).sendResources(state.incarnation(), values);
    }

    /** Receives the peer's resources for failover rules, or its MAC addresses. */
    void resourcesReceived(ResourcesCodec.Told news) {
        hardware.heard(news);
        segment.heard(news);
        peer.heard(news);
    }

    /**
     * Suspends {@code defaultprim}, which must not return to a node where the application has
     * failed.
     */
    void applyRoleHold() {
        boolean kept =
                parts.maintenance().keepsRoles()
                        || peer.standby() != Standby.READY
                        || Standby.parse(parts.board().value(Standby.RESOURCE)) != Standby.READY;
        if (kept != rolesKept) {
            rolesKept = kept;
            loop.raise(now -> new Event.RolesKept(now, kept));
        }
    }

    @Override
    Observation.Peer peer() {
        boolean ready =
                state.phase() == Phase.PRIMARY
                        && state.standbyIsReady()
                        && !state.missesHeartbeats();
        boolean delaysWrites =
                state.doubtsSecondary()
                        || state.diskHangs()
                        || (state.session() != 0 && state.missesHeartbeats());
        return new Observation.Peer(
                ready ? peer.standby() : Standby.UNABLE, peer.standby(), delaysWrites);
    }

    // ---- commands

    @Override
    DisplayState shown() {
        return state.shown();
    }

    @Override
    boolean settled() {
        return state.tasksDone();
    }

    @Override
    public boolean accepts(ModuleCommand command) {
        var asked = new Event.CommandReceived(BootClock.nanos(), command, 0);
        return Mirror.step(state, asked).effects().contains(new Effect.Reply(0, ""));
    }

    @Override
    public void commandReceived(ModuleCommand command, long reply) {
        happened(new Event.CommandReceived(BootClock.nanos(), command, reply));
    }

    /** Sets the administrator's policy for the next resync. The answer is asynchronous. */
    void policy(SyncPolicy.Kind kind, String uid, boolean checked, Consumer<String> answer) {
        long token = registerReply(answer);
        loop.raise(now -> new Event.PolicyRequested(now, kind, uid, checked, token));
    }

    @Override
    public void act(RuleAction action, String label) {
        if (!(label.equals(DefaultRules.INTERFACE) && segment.hasPeerLostItsLinkToo())) {
            super.act(action, label);
        }
    }

    @Override
    public void waitRule(String label) {
        loop.raise(now -> new Event.WaitRule(now, label));
    }

    @Override
    public void untested(String awaited) {
        parts.journal().awaits(awaited);
        loop.raise(now -> new Event.ResourcesAwaited(now, !awaited.isEmpty()));
    }

    @Override
    public void forceUptodate(boolean holds) {
        loop.raise(now -> new Event.ForceUptodate(now, holds));
    }
}
