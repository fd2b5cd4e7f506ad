package safekit.node.module.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.core.base.Check;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.ha.generation.GenerationComparison;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.generation.OverwritePlan;
import safekit.core.ha.mirror.Control;
import safekit.core.ha.mirror.Effect;
import safekit.core.ha.mirror.Event;
import safekit.linux.clock.BootClock;
import safekit.linux.fuse.FuseOptions;
import safekit.linux.mount.WriteProtection;
import safekit.node.home.ModuleHome;
import safekit.node.module.report.Journal;
import safekit.node.problem.ProblemFile;
import safekit.node.setup.ModuleSetup;
import safekit.node.store.AclState;
import safekit.replication.DiskProbe;
import safekit.replication.ReplicatedDirectories;
import safekit.replication.ReplicationEngine;
import safekit.replication.quarantine.Quarantines;
import safekit.replication.settings.FrozenFiles;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.settings.ResyncStatistics;
import safekit.replication.settings.StreamStatistics;

/**
 * Replicates the directories of a mirror. It connects the module with the part {@code replication}.
 * A mirror without {@code <rfs>} has no directories.
 */
public final class DirectoryReplication implements Replication {

    private final ReplicationSettings settings;
    private final Supplier<GenerationRecord> generation;
    private final Journal journal;
    private final String module;
    private final ModuleHome home;
    private final Path differences;
    private final QuarantineRequests quarantines;
    private final ReplicatedDirectories served;
    private final DiskProbe probe;
    private final Images images;
    private final WritebackVolumes writeback;
    private @Nullable ReplicationEngine engine;
    private @Nullable ReplicaRequests replica;
    private @Nullable HistoryRequests history;
    private final FuseOptions options;

    /** The directories that {@link #served} has, which lag behind those of {@link #rfs}. */
    private List<Path> adopted;

    private volatile Rfs rfs;
    private @Nullable Events events;
    private volatile String policy = "";
    private volatile boolean failed;

    /** Whether everything is mounted, and no failure has been reported yet. Guarded by this. */
    private boolean watched;

    /**
     * Opens the directories. Those with data of a pair are protected from changes.
     *
     * @param generation gives the generation record that is on this node's disk
     * @param discard whether the next resync may overwrite what the quarantine cannot take
     */
    public DirectoryReplication(
            ModuleSetup setup,
            long incarnation,
            Supplier<GenerationRecord> generation,
            Journal journal,
            boolean discard)
            throws IOException {
        this.generation = generation;
        this.journal = journal;
        rfs = setup.config().replication();
        settings = RfsSettings.settings(setup, rfs, incarnation);
        home = setup.home();
        module = home.name();
        differences = ProblemFile.differences(setup.home()).file();
        options = RfsSettings.options(rfs);
        if (AclState.of(home) == AclState.UNKNOWN) {
            boolean wereLocal =
                    generation.get().id() != 0 && !rfs.directories().isEmpty() && !rfs.acl();
            (wereLocal ? AclState.OWN : AclState.SHARED).store(home);
        }
        served =
                ReplicatedDirectories.open(
                        rfs.directories(),
                        () -> AclState.of(setup.home()) != AclState.SHARED,
                        note -> journal.trace("not replicated: " + note, 0));
        adopted = served.paths();
        quarantines =
                new QuarantineRequests(
                        new Quarantines(setup.home().quarantine()),
                        served::paths,
                        journal,
                        discard);
        var checks =
                new ImageChecks(
                        home,
                        setup.settings().name(),
                        journal,
                        generation,
                        e -> Objects.requireNonNull(events).raise(e));
        images = new Images(home, rfs, served, journal, checks);
        writeback = new WritebackVolumes(setup.home(), served);
        Files.deleteIfExists(setup.home().opened());
        if (generation.get().guarded()) {
            served.protection();
        }
        probe = served.probe(Duration.ofNanos(setup.settings().probeNanos()));
    }

    @Override
    public void start(Events events) throws IOException {
        this.events = events;
        engine =
                new ReplicationEngine(
                        settings,
                        served,
                        event -> raise(events, event),
                        BootClock::nanos,
                        new ResyncLog(module, journal, served, quarantines, events, () -> rfs));
        replica = new ReplicaRequests(home, engine.replica());
        history = new HistoryRequests(home, engine, served, settings);
    }

    @Override
    public String replica(List<String> words) throws IOException {
        return Objects.requireNonNull(replica).answer(words);
    }

    @Override
    public String history(List<String> words) throws IOException {
        return history().answer(words);
    }

    private void raise(Events events, Event event) {
        if (event instanceof Event.ControlReceived(long _, Control.Join _) && isRollingBack()) {
            return; // The peer keeps its whole old state, and asks again.
        }
        if (event instanceof Event.ReplicationFailed) {
            failed = true;
        }
        if (event instanceof Event.ControlReceived(long _, Control.Granted _)) {
            journal.ofTask(Message.REINTEGRATION_ENDED.line(policy));
            images.onResynced();
            served.warmUp(options); // From now on this node may take over.
        }
        if (event instanceof Event.ControlReceived(long _, Control control)
                && (control instanceof Control.Granted || control instanceof Control.Held)) {
            quarantines.onCurrent();
            events.recovered();
        }
        events.raise(_ -> event);
    }

    private boolean isRollingBack() {
        try {
            return history != null && history.rollback().isPending();
        } catch (IOException e) {
            throw new UncheckedIOException("the request for a rollback cannot be read", e);
        }
    }

    @Override
    public void execute(Effect effect) {
        ReplicationEngine to = engine();
        switch (effect) {
            case Effect.SendHeartbeat(var heartbeat) ->
                    to.sendControl(new Control.Pulse(heartbeat));
            case Effect.SendControl(var control) -> to.sendControl(control);
            case Effect.OpenStream _ -> to.openStream();
            case Effect.CloseStream _ -> to.closeStream();
            case Effect.ReportStreamFailure(String what) ->
                    journal.write(FlowNetwork.line(what, settings.listen(), settings.peer()));
            case Effect.Acknowledge(var rule) -> acknowledge(to, rule);
            case Effect.Track(int log) -> {
                failed = false;
                to.track(log, generation.get());
            }
            case Effect.ForgetLogs(var kept) -> to.forgetLogs(kept);
            case Effect.Copy copy -> {
                long since = copy.receiver().policy().since();
                to.copy(copy.session(), plan(copy.plan()), generation.get(), since);
            }
            case Effect.Receive(long session, OverwritePlan overwriting) -> {
                prepareReceiving();
                logResyncStart(overwriting.plan());
                to.receive(
                        session,
                        generation.get(),
                        quarantines.forResync(overwriting, added(), Files.exists(differences)));
            }
            case Effect.Lead(long session) -> to.lead(session);
            case Effect.Follow(long session) -> to.follow(session);
            case Effect.EndSession _ -> to.endSession();
            case Effect.SyncDisk(long token) -> to.syncDisk(token);
            case Effect.Capture(long token) -> to.capture(token);
            case Effect.Drain(long token) -> to.drain(token, generation.get());
            case Effect.Checkpoint(long token) -> to.checkpoint(token);
            case Effect.Confirm(long session, long number) -> to.confirm(session, number);
            case Effect.Retire(long token) -> to.retire(token);
            case Effect.Reopen _ -> to.reopen();
            case Effect.AbortMounts _ -> served.abort();
            case Effect.WriteAnchor(long anchor, long previous) -> anchor(anchor, previous);
            default -> Check.that(false, "no effect of the replication: " + effect);
        }
    }

    /** Enables write protection, which must be in place before the first byte is received. */
    private void prepareReceiving() {
        try {
            served.protection();
            history().rollback().discard();
        } catch (IOException e) {
            throw new UncheckedIOException("a replicated directory cannot be protected", e);
        }
    }

    private List<Integer> added() {
        try {
            return served.added();
        } catch (IOException e) {
            throw new UncheckedIOException("the mark of a replicated directory", e);
        }
    }

    /** The files are write-protected first, so that nothing is changed after it was saved. */
    @Override
    public void saveOwnFiles(BooleanSupplier cancelled) throws IOException {
        served.protection();
        served.saveOwnFiles(quarantines::forFirstResync, cancelled);
    }

    /** Writes to the log how the resync copies, and which directories. */
    private void logResyncStart(GenerationComparison.Copy copy) {
        policy =
                switch (plan(copy)) {
                    case EVERYTHING -> "full";
                    case SINCE_POINT -> "external";
                    case ACTIVITIES, SENDER_CHANGES, ALL_CHANGES, SINCE_DATE -> "synchronize";
                };
        served.paths().forEach(each -> journal.ofTask(Message.UPDATING_DIRECTORY.line(each)));
    }

    /**
     * Chooses what a resync copies. With {@code namespacepolicy="0"} the logs are not used, and
     * everything is compared, unless the copy is by a date.
     */
    private GenerationComparison.Copy plan(GenerationComparison.Copy byTheLogs) {
        boolean asked = byTheLogs == GenerationComparison.Copy.SINCE_DATE;
        return asked || rfs.resync().zones() ? byTheLogs : GenerationComparison.Copy.EVERYTHING;
    }

    /**
     * Gives the engine the rule by which writes are answered. Changes need not be logged when the
     * generation record on the disk says that the log is incomplete.
     */
    private void acknowledge(ReplicationEngine to, Effect.AckRule rule) {
        if (failed && rule == Effect.AckRule.ALONE && !generation.get().logValid()) {
            to.degraded();
        }
        to.acknowledge(rule);
    }

    private void anchor(long anchor, long previous) {
        try {
            served.writeAnchor(anchor, previous);
        } catch (IOException e) {
            throw new UncheckedIOException("a replicated directory cannot be marked", e);
        }
    }

    @Override
    public boolean anchorHolds(GenerationRecord known) {
        try {
            return known.anchor() == 0 || served.anchorHolds(known.anchor());
        } catch (IOException e) {
            throw new UncheckedIOException("the mark of a replicated directory", e);
        }
    }

    @Override
    public void markAdded(Rfs next) throws IOException {
        if (generation.get().anchor() != 0) {
            served.markAdded(next.directories(), generation.get().anchor());
        }
    }

    private void adoptDirectories() throws IOException {
        List<ReplicatedDirectory> next = rfs.directories();
        if (!adopted.equals(next.stream().map(each -> Path.of(each.directory())).toList())) {
            writeback.forgetFrom(served.common(next));
            served.change(next);
            adopted = served.paths();
            Objects.requireNonNull(replica).endFeed();
            history().endFeed();
        }
    }

    @Override
    public void tune(Rfs changed) {
        rfs = changed;
        engine().tune(RfsSettings.tuning(changed));
    }

    @Override
    public Move to(ModuleSetup next) throws IOException {
        ReplicationSettings by = RfsSettings.settings(next, rfs, settings.incarnation());
        return () -> {
            engine().move(by);
            history().move(by);
        };
    }

    @Override
    public long refused() {
        return engine().refused();
    }

    /**
     * Checks the paths in {@code <tocheck>}. When one is missing, the file system with the data is
     * probably not mounted.
     */
    @Override
    public void check() throws IOException {
        probe.awaitFirstRound();
        OpenDirectories.warn(served.paths(), journal);
        for (int i = 0; i < rfs.directories().size(); i++) {
            for (String relative : rfs.directories().get(i).mustExist()) {
                if (!served.exists(i, relative)) {
                    throw new IOException(
                            "%s/%s does not exist (tocheck)".formatted(served.path(i), relative));
                }
            }
        }
    }

    @Override
    public Optional<DiskProbe> probe() {
        return Optional.of(probe);
    }

    @Override
    public FrozenFiles freeze(ModuleHome module, long limit, long reader) throws IOException {
        return served.freeze(module.name(), engine(), module.userVar(), limit, reader);
    }

    @Override
    public void syncImages(BooleanSupplier wanted) throws IOException {
        images.sync(rfs.timeouts(), wanted);
    }

    @Override
    public void unmountImages() {
        setWatched(false);
        images.unmount(
                rfs.timeouts(),
                () -> engine().stall("the cache of an image waits longer than locktimeout"));
    }

    @Override
    public void finishWrites() {
        engine().finishWrites();
    }

    @Override
    public List<Problem> checkMounts(boolean supervised) throws IOException {
        Optional<String> shortage = writeback.check().filter(_ -> supervised);
        if (reportFailure(shortage)) {
            writeback.pause();
        }
        return images.problems();
    }

    /** Does not wait for a disk. Returns whether writeback is the cause of a new failure. */
    private synchronized boolean reportFailure(Optional<String> shortage) throws IOException {
        if (!watched) {
            return false;
        }
        served.renewDirtyLimits();
        Optional<String> lostWrite = served.lostWrite();
        // A node that gives up its role refuses cached writes itself, and is about to unmount.
        if (engine().refusesChanges()) {
            return false;
        }
        Optional<String> failure = served.mountFailure();
        failure = failure.isPresent() ? failure : images.failure();
        failure = failure.isPresent() ? failure : lostWrite;
        watched = failure.isEmpty() && shortage.isEmpty();
        Events to = Objects.requireNonNull(events);
        failure.ifPresentOrElse(to::mountFailed, () -> shortage.ifPresent(to::remountNeeded));
        return lostWrite.isPresent() || shortage.isPresent();
    }

    private synchronized void setWatched(boolean now) {
        watched = now;
    }

    @Override
    public Optional<StreamStatistics> figures() {
        return Optional.of(engine().figures().plusUnconfirmed(images.cachedBytes()));
    }

    @Override
    public long changes() {
        return engine().changes();
    }

    @Override
    public ResyncStatistics progress() {
        return engine().inquiries().progress();
    }

    @Override
    public String begin(DataQuestion question) {
        return answers().begin(question);
    }

    @Override
    public DataAnswer answer(DataQuestion question, int from) {
        return answers().answer(question, from);
    }

    private DataAnswers answers() {
        return new DataAnswers(
                engine().inquiries(), generation, served::path, settings.copy().bytesPerSecond());
    }

    @Override
    public void mount() throws IOException {
        quarantines.onCurrent();
        Objects.requireNonNull(events).recovered();
        setWatched(false);
        adoptDirectories();
        if (served.mounted() == 0 && history().rollback().isPending()) {
            served.protection();
            history().rollback().finish();
        }
        Objects.requireNonNull(replica).beforeMount();
        history().beforeMount();
        writeback.choose(rfs, text -> journal.ofTask(Message.PRINT_EVENT.line(text).from("heart")));
        served.mount(
                module,
                index -> images.guard(index, engine().sink(index)),
                this::mountOptions,
                fault -> journal.trace("file system: " + fault, 0));
        try {
            images.mount();
        } catch (IOException failed) {
            unmount();
            throw failed;
        }
        served.watch(
                rfs.timeouts().checkInterval(),
                rfs.timeouts().check(),
                Objects.requireNonNull(events)::mountFailed);
        setWatched(true);
    }

    /** A loop device turns each flush into an fsync, but needs only its data. */
    private FuseOptions mountOptions(int index) {
        return options.writeback(writeback.isChosen(index))
                .image(rfs.directories().get(index).hasImage());
    }

    /**
     * Unmounts the directories. Data that was never in a pair is not protected: the administrator
     * may change it while the module is stopped.
     */
    @Override
    public void unmount() throws IOException {
        unmountImages();
        served.unmount(() -> probe.pending().isPresent());
        if (replica != null) {
            replica.afterUnmount(generation.get().guarded());
            history().afterUnmount(generation.get().guarded());
        }
        adoptDirectories();
        if (!generation.get().guarded()) {
            for (Path directory : served.paths()) {
                boolean _ = WriteProtection.lift(directory);
            }
        }
    }

    /** Closes the engine before the directories, because it reads them until its end. */
    @Override
    public void close() {
        probe.close();
        try {
            unmount();
            if (engine != null) {
                engine.close();
            }
            served.close();
        } catch (IOException e) {
            throw new UncheckedIOException("a replicated directory stays mounted", e);
        }
    }

    private HistoryRequests history() {
        return Objects.requireNonNull(history);
    }

    private ReplicationEngine engine() {
        return Objects.requireNonNull(engine);
    }
}
