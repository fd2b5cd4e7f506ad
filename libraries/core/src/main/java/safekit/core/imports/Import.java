package safekit.core.imports;

import static safekit.core.imports.ImportStep.ADAPT_COPY;
import static safekit.core.imports.ImportStep.CHECK_DIRECTORY;
import static safekit.core.imports.ImportStep.CLOSE_IMAGE;
import static safekit.core.imports.ImportStep.COMMIT;
import static safekit.core.imports.ImportStep.CONFIRM;
import static safekit.core.imports.ImportStep.COPY_RUNNING;
import static safekit.core.imports.ImportStep.COPY_STOPPED;
import static safekit.core.imports.ImportStep.DISCARD_IMAGE;
import static safekit.core.imports.ImportStep.FORGET;
import static safekit.core.imports.ImportStep.GIVE_UP_ADDRESS;
import static safekit.core.imports.ImportStep.HOLD;
import static safekit.core.imports.ImportStep.MARK_IMAGE;
import static safekit.core.imports.ImportStep.OPEN_IMAGE;
import static safekit.core.imports.ImportStep.POWER_OFF;
import static safekit.core.imports.ImportStep.READ_MARK;
import static safekit.core.imports.ImportStep.REFUSE_IMAGE;
import static safekit.core.imports.ImportStep.REHEARSE;
import static safekit.core.imports.ImportStep.SAVE;
import static safekit.core.imports.ImportStep.SETTLE;
import static safekit.core.imports.ImportStep.START_MODULE;
import static safekit.core.imports.ImportStep.STOP_SOURCE;
import static safekit.core.imports.ImportStep.SURVEY;
import static safekit.core.imports.ImportStep.SYNC_SOURCE;
import static safekit.core.imports.ImportStep.TRIM_IMAGE;
import static safekit.core.imports.ImportStep.WITHDRAW_ADDRESS;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.imports.ImportRecord.Phase;

/**
 * One task of an import, as a pure step function. The caller carries out {@link #next} and passes
 * the outcome to {@link #step}, until the task {@link #isOver}. Each change of the record is saved
 * before any other step.
 *
 * <p>The source stops in {@link ImportStep#STOP_SOURCE}, under a lease that does not survive its
 * reboot. Until {@link ImportStep#COMMIT} has created its file there, any failure ends with the
 * source running again. From then on, any failure ends with the module running.
 *
 * @param pass what the current pass copies
 * @param steps what remains to be done
 * @param hasFailed whether those steps only undo the task
 */
public record Import(
        Task task,
        Setting setting,
        ImportRecord record,
        @Nullable Pass pass,
        List<ImportStep> steps,
        boolean hasFailed) {
    public Import {
        steps = List.copyOf(steps);
    }

    /** Why safeadmin works on the import. */
    public enum Task {
        /** {@code init} fills the image while the source runs. */
        COPY,
        /** The first {@code prim} stops the source, and completes the image. */
        CUTOVER,
        /** The module has become primary, and is about to start its application. */
        COMMIT,
        /** A cutover was interrupted. */
        RESUME
    }

    /** Where the source runs. */
    public enum Place {
        /** On this node, where the module can start beside it. */
        LOCAL,
        /** On this node, in directories that the module write-protects once it has run. */
        SHARED_DIRECTORIES,
        /** On this node, which still has the module's virtual IP address as its own. */
        SHARED_ADDRESS,
        /** On another machine, which may have the module's virtual IP address. */
        REMOTE
    }

    /**
     * @param boot the id of the node's current boot
     * @param removed empty, except in the simulation
     */
    public record Setting(Place place, long boot, Set<ImportRule> removed) {
        boolean obeys(ImportRule rule) {
            return !removed.contains(rule);
        }

        /** A late commit lets the source return if the module cannot start. */
        boolean commitsEarly() {
            return place == Place.LOCAL
                    ? !obeys(ImportRule.COMMIT_IS_LATE)
                    : obeys(ImportRule.COMMIT_IS_EARLY);
        }
    }

    /**
     * A pass copies the files whose size or time differs, and those named here.
     *
     * @param since also the files that have changed since then, because a write through a memory
     *     mapping changes a file's time only if the page was clean
     * @param copiesAll after a power failure, a copy can have its size and time but not its content
     * @param clock the source's clock before this pass
     */
    public record Pass(@Nullable Long since, boolean copiesAll, long clock) {}

    /** The outcome of a step. */
    public sealed interface Event {
        /** It has succeeded. */
        record Done() implements Event {}

        /** It has failed or was cancelled, or its outcome is unknown. */
        record Failed() implements Event {}

        /** The source's time, in seconds. */
        record Clock(long seconds) implements Event {}

        /** The image is marked as complete. */
        record Marked() implements Event {}

        /** The source has committed. */
        record Retired() implements Event {}
    }

    public static Import begin(Task task, Setting setting, ImportRecord record) {
        var start = new Import(task, setting, record, null, List.of(), false);
        if (record.phase() == Phase.RETIRED) {
            return start.retired();
        }
        return start.then(
                switch (task) {
                    case COPY -> start.firstCopy();
                    case CUTOVER -> start.cutover();
                    case COMMIT ->
                            record.phase() == Phase.CUTOVER
                                    ? List.of(READ_MARK, COMMIT)
                                    : List.of(READ_MARK);
                    case RESUME -> record.needsResuming() ? List.of(SETTLE) : List.of();
                });
    }

    /**
     * Whether a node without an import of its own may become primary. An empty primary would
     * replace the import at the next resync. A restore leaves an image, and passes.
     */
    public static boolean admitsPrimary(boolean hasRun, boolean hasImage, Set<ImportRule> removed) {
        return hasRun || hasImage || removed.contains(ImportRule.EMPTY_NODE_IS_REFUSED);
    }

    private List<ImportStep> firstCopy() {
        var all = new ArrayList<ImportStep>();
        if (setting.obeys(ImportRule.EXISTING_IMAGE_IS_KEPT)) {
            all.add(CHECK_DIRECTORY);
        }
        all.addAll(List.of(SAVE, OPEN_IMAGE, SURVEY, SYNC_SOURCE, COPY_RUNNING, CLOSE_IMAGE));
        return all;
    }

    private List<ImportStep> cutover() {
        var all =
                new ArrayList<>(
                        markIsCommit()
                                ? List.of(OPEN_IMAGE, READ_MARK, SETTLE)
                                : List.of(SETTLE, OPEN_IMAGE, READ_MARK));
        all.addAll(List.of(SURVEY, SYNC_SOURCE, COPY_RUNNING, ADAPT_COPY, CLOSE_IMAGE, REHEARSE));
        all.addAll(List.of(OPEN_IMAGE, SURVEY, SYNC_SOURCE, COPY_RUNNING, TRIM_IMAGE));
        // Clients wait from STOP_SOURCE until the module has started.
        all.addAll(List.of(HOLD, STOP_SOURCE, SYNC_SOURCE, COPY_STOPPED, ADAPT_COPY));
        all.add(CLOSE_IMAGE);
        if (setting.place() == Place.SHARED_ADDRESS) {
            all.add(setting.obeys(ImportRule.ADDRESS_RETURNS) ? WITHDRAW_ADDRESS : GIVE_UP_ADDRESS);
        }
        all.add(CONFIRM);
        if (setting.commitsEarly()) {
            all.add(COMMIT);
        }
        return all;
    }

    /** See {@link ImportRecord#ofScripts}. Such a source may be off, and cannot be asked. */
    private boolean markIsCommit() {
        return record.stemsFromScripts() && setting.place() == Place.REMOTE;
    }

    /** What each task has left to do once the source has committed. */
    private Import retired() {
        var rest = new ArrayList<ImportStep>();
        if (task != Task.COMMIT && setting.place() == Place.REMOTE) {
            rest.add(POWER_OFF);
            if (!setting.obeys(ImportRule.PENDING_UNTIL_STARTED)) {
                rest.addAll(List.of(MARK_IMAGE, FORGET));
            }
        }
        if (task != Task.COMMIT && setting.place() == Place.SHARED_ADDRESS) {
            rest.add(GIVE_UP_ADDRESS);
        }
        if (task == Task.COMMIT) {
            rest.addAll(List.of(MARK_IMAGE, FORGET));
        } else if (task == Task.RESUME) {
            rest.add(START_MODULE);
        }
        return new Import(task, setting, record, null, rest, false)
                .saving(record.with(Phase.RETIRED));
    }

    public boolean isOver() {
        return steps.isEmpty();
    }

    public ImportStep next() {
        return steps.getFirst();
    }

    /** Whether a cancellation takes effect. Neither an undo nor a commit can be cancelled. */
    public boolean isCancellable() {
        return !hasFailed && record.phase() != Phase.RETIRED;
    }

    public Import step(Event event) {
        Import rest = then(steps.subList(1, steps.size()));
        return switch (event) {
            case Event.Done _ -> rest.saving(recordAfter(next(), rest.steps));
            case Event.Clock(long seconds) -> rest.beginPass(seconds);
            case Event.Retired _ -> retired();
            case Event.Marked _ -> marked();
            // The machine may be off already. It runs no service either way.
            case Event.Failed _ when next() == POWER_OFF -> rest;
            case Event.Failed _ -> new Import(task, setting, record, null, undo(), true);
        };
    }

    private ImportRecord recordAfter(ImportStep done, List<ImportStep> rest) {
        if (rest.indexOf(HOLD) == 0
                && done != SAVE
                && setting.obeys(ImportRule.CUTOVER_IS_RECORDED)) {
            return record.with(Phase.CUTOVER);
        }
        return switch (done) {
            case SETTLE -> record.with(Phase.COPYING);
            // An earlier boot stays in the record until a pass has copied all files again.
            case OPEN_IMAGE ->
                    record.openInBoot() == null ? record.withOpenInBoot(setting.boot()) : record;
            case COPY_RUNNING, COPY_STOPPED ->
                    record.withSince(Objects.requireNonNull(pass).clock())
                            .withOpenInBoot(setting.boot());
            case CLOSE_IMAGE -> record.withOpenInBoot(null);
            default -> record;
        };
    }

    private Import beginPass(long clock) {
        Long since = record.since();
        Long boot = record.openInBoot();
        var next =
                new Pass(
                        setting.obeys(ImportRule.CHANGED_FILES_ARE_COPIED) ? since : null,
                        boot != null
                                && boot != setting.boot()
                                && setting.obeys(ImportRule.POWER_FAILURE_VOIDS_THE_COPY),
                        clock);
        // If the first pass is interrupted, what it has copied can change unnoticed too.
        return new Import(task, setting, record, next, steps, hasFailed)
                .saving(since == null ? record.withSince(clock) : record);
    }

    private Import marked() {
        if (task == Task.COMMIT) {
            return then(List.of(FORGET));
        }
        return markIsCommit() ? retired() : then(List.of(REFUSE_IMAGE));
    }

    private List<ImportStep> undo() {
        if (hasFailed || next() == CHECK_DIRECTORY || next() == SETTLE) {
            return List.of();
        }
        if (task == Task.COPY) {
            return List.of(DISCARD_IMAGE, FORGET);
        }
        return record.phase() == Phase.CUTOVER ? List.of(SETTLE) : List.of();
    }

    private Import then(List<ImportStep> rest) {
        return new Import(task, setting, record, pass, rest, hasFailed);
    }

    private Import saving(ImportRecord changed) {
        if (changed.equals(record)) {
            return this;
        }
        var all = new ArrayList<>(steps);
        all.addFirst(SAVE);
        return new Import(task, setting, changed, pass, all, hasFailed);
    }
}
