package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.module.replication.Image;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.imports.Amount;
import safekit.core.imports.CopyList;
import safekit.core.imports.Import;
import safekit.core.imports.Import.Event;
import safekit.core.imports.ImportSettings;
import safekit.core.imports.ImportStep;
import safekit.core.imports.Rehearsal;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.linux.file.DurableFile;
import safekit.linux.file.PinnedPath;
import safekit.linux.file.VolumeSpace;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;

/** Carries out the steps of one {@link Import}, which {@link ImportStep} describes. */
final class ImportRun {
    private static final System.Logger LOG = System.getLogger(ImportRun.class.getName());

    /** The script {@code source} has the same time. */
    static final Duration LEASE = Duration.ofMinutes(2);

    private static final Duration RENEWAL = Duration.ofSeconds(10);
    private static final Duration PROGRESS = Duration.ofSeconds(10);

    /** The source's units may start for longer, but nobody waits for them. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(10);

    private static final String MARK = "import/committed";

    private final ModuleHome module;
    private final Source source;
    private final SourceHost host;
    private final ImportSettings settings;
    private final Surroundings surroundings;
    private final Reporter reporter;
    private final PeriodicTask renewal =
            new PeriodicTask("lease of an import", RENEWAL, this::renew);
    private @Nullable OpenImage image;
    private @Nullable CopyList list;
    private List<String> lastErrors = List.of();
    private boolean startsModule;

    ImportRun(ModuleHome module, Source source, ImportSettings settings, Surroundings surroundings)
            throws IOException, CommandFailed {
        this.module = module;
        this.source = source;
        this.settings = settings;
        this.surroundings = surroundings;
        reporter = surroundings.call();
        host = source.host();
    }

    /**
     * Fails with the error of the step that has ended the task.
     *
     * @return whether the caller must start the module. That start asks for further tasks
     */
    boolean run(Import start) throws CommandFailed {
        Import state = start;
        CommandFailed failure = null;
        try {
            while (!state.isOver()) {
                try {
                    state = state.step(perform(state));
                } catch (IOException | CommandFailed e) {
                    renewal.close();
                    CommandFailed failed =
                            e instanceof CommandFailed known
                                    ? known
                                    : new CommandFailed(Code.FAILED, e.toString());
                    Import next = state.step(new Event.Failed());
                    if (next.hasFailed() && !state.hasFailed()) {
                        failure = failed;
                    } else {
                        reporter.warn("Warning: " + consequence(state.next()) + failed.sentence());
                    }
                    state = next;
                }
            }
        } finally {
            renewal.close();
            releaseImage();
        }
        if (state.hasFailed()) {
            throw Objects.requireNonNull(failure);
        }
        return startsModule;
    }

    private String consequence(ImportStep failed) {
        return switch (failed) {
            case POWER_OFF ->
                    "%s runs no service any more. Unless it is off already, power it off: "
                            .formatted(host.name());
            case SETTLE ->
                    "if %s is still on, it starts its services again within two minutes, or else SafeKit starts the module when it answers: "
                            .formatted(host.name());
            case DISCARD_IMAGE -> "the partial copy may remain: ";
            default -> "";
        };
    }

    private Event perform(Import state) throws IOException, CommandFailed {
        if (state.isCancellable() && reporter.isCancelled()) {
            throw new CommandFailed(Code.CANCELLED, "the job was cancelled");
        }
        String id = state.record().id();
        Event outcome = new Event.Done();
        switch (state.next()) {
            case CHECK_DIRECTORY -> requireNoImage();
            case SAVE -> new ImportFile(module).write(state.record());
            case FORGET -> new ImportFile(module).delete();
            case OPEN_IMAGE -> image = OpenImage.open(module, host.scripts(), settings, reporter);
            case READ_MARK -> outcome = Files.exists(mark()) ? new Event.Marked() : outcome;
            case REFUSE_IMAGE ->
                    throw new CommandFailed(
                            Code.CONFLICT,
                            "the image in %s has been in use, and is not overwritten"
                                    .formatted(settings.directory()));
            case TRIM_IMAGE -> {
                // Not every volume can punch holes.
                var _ = image().run(List.of("fstrim", "."), Duration.ZERO);
            }
            case CLOSE_IMAGE -> closeImage();
            case MARK_IMAGE -> DurableFile.write(mark(), "");
            case DISCARD_IMAGE -> discardImage();
            case SURVEY -> survey(state.task());
            case SYNC_SOURCE -> outcome = syncSource();
            case COPY_RUNNING -> copyRunning(state);
            case COPY_STOPPED -> {
                reporter.step("Copying the last differences");
                copy(state, false);
            }
            case ADAPT_COPY -> adaptCopy();
            case REHEARSE -> rehearse();
            case HOLD -> hold(id);
            case STOP_SOURCE -> stopSource();
            case WITHDRAW_ADDRESS -> {
                reporter.step(
                        "Taking the address %s from this node".formatted(settings.virtualIp()));
                new NodeAddress(module.home()).withdraw(module.name());
                surroundings.requirePeer();
            }
            case GIVE_UP_ADDRESS ->
                    new NodeAddress(module.home())
                            .giveUp(module.name(), surroundings.isOnlyModule());
            case CONFIRM -> {
                renewal.close();
                String _ = onSource("confirm", List.of());
            }
            case COMMIT -> {
                String _ = onSource("commit", List.of(id));
                outcome = new Event.Retired();
            }
            case SETTLE -> outcome = settle(state);
            case POWER_OFF -> {
                reporter.step("Powering off " + host.name());
                String _ = onSource("power_off", List.of(id, settings.virtualIp()));
            }
            case START_MODULE -> startsModule = true;
        }
        return outcome;
    }

    private OpenImage image() {
        return Objects.requireNonNull(image);
    }

    private CopyList list() {
        return Objects.requireNonNull(list);
    }

    /** Unless this task has opened the image, the module has mounted it. */
    private Path mark() throws IOException {
        return image == null ? Path.of(settings.directory(), MARK) : image.file(MARK);
    }

    private void requireNoImage() throws CommandFailed {
        if (!Files.notExists(Path.of(settings.directory(), Image.FILE))) {
            throw new CommandFailed(Code.CONFLICT, settings.directory() + " has an image already")
                    .advise("choose another directory with --directory");
        }
    }

    private void closeImage() throws IOException, CommandFailed {
        image().unmount();
        if (!source.commandAfterUnmount().isEmpty()) {
            image().require("the image's options cannot be set", source.commandAfterUnmount());
        }
        releaseImage();
    }

    private void releaseImage() {
        if (image != null) {
            image.release();
            image = null;
        }
    }

    private void discardImage() throws IOException {
        releaseImage();
        try (PinnedPath directory = PinnedPath.open(Path.of(settings.directory()))) {
            directory.delete(Image.FILE);
            directory.delete(Image.FILE + ".new");
            for (String name : List.of(Image.MARK, Image.MARK + "-access")) {
                if (directory.hasAttribute(name)) {
                    var _ = NodeTools.lines("setfattr", "-x", name, directory.path().toString());
                }
            }
        }
    }

    private void survey(Import.Task task) throws IOException, CommandFailed {
        boolean isFirst = list == null;
        list = source.survey(task == Import.Task.COPY);
        if (isFirst && task == Import.Task.CUTOVER) {
            source.prepareCutover(surroundings);
        }
    }

    private Event syncSource() throws IOException, CommandFailed {
        String time = onSource("mark", list().paths(), Deadline.UNLIMITED, reporter::isCancelled);
        if (!time.matches("\\d{1,18}")) {
            throw new CommandFailed(Code.FAILED, host.name() + " has not reported its time");
        }
        return new Event.Clock(Long.parseLong(time));
    }

    private void copyRunning(Import state) throws IOException, CommandFailed {
        boolean isFirst = state.task() == Import.Task.COPY;
        reporter.step(
                "Copying %s%s, which keeps running"
                        .formatted(isFirst ? "" : "what has changed on ", host.name()));
        OpenImage open = image();
        long bytes = list().bytes();
        try (var progress =
                new PeriodicTask("progress of an import", PROGRESS, () -> report(open, bytes))) {
            progress.startAfter(PROGRESS);
            copy(state, true);
        }
        if (isFirst) {
            reporter.step("Copied " + used(open));
        }
    }

    private void report(OpenImage open, long bytes) {
        try {
            reporter.step(
                    bytes == 0
                            ? "Still copying; the image holds " + used(open)
                            : "Copied %s of about %s"
                                    .formatted(used(open), Amount.describe(bytes)));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "an import cannot show its progress: {0}", e);
        }
    }

    private static String used(OpenImage open) throws IOException {
        VolumeSpace space = open.space();
        return Amount.describe(space.totalBytes() - space.unusedBytes());
    }

    private void copy(Import state, boolean isLive) throws IOException, CommandFailed {
        source.unlock(image());
        List<String> errors =
                new CopyPass(host, image(), list(), settings, isLive)
                        .run(Objects.requireNonNull(state.pass()));
        // The last pass would fail too, while clients wait.
        List<String> repeated = errors.stream().filter(lastErrors::contains).limit(3).toList();
        if (!repeated.isEmpty()) {
            throw new CommandFailed(Code.FAILED, "rsync cannot copy all files of " + host.name())
                    .because(NodeTools.printable(String.join(" / ", repeated)));
        }
        lastErrors = errors;
    }

    private void adaptCopy() throws IOException, CommandFailed {
        source.adapt(image());
        image().write(Map.of("expected", source.rehearsal().expectedText()));
        image().sync();
    }

    private void rehearse() throws IOException, CommandFailed {
        List<String> accepted = settings.accepted();
        if (Rehearsal.isWaived(accepted)) {
            return;
        }
        reporter.step("Starting the copy in isolation, to compare it with " + host.name());
        var keys = new ArrayList<>(accepted);
        var open = new StringBuilder();
        for (Rehearsal.Difference each : surroundings.rehearse(source.rehearsal())) {
            String text = NodeTools.printable(each.text());
            if (Rehearsal.isAccepted(each.key(), accepted)) {
                reporter.step("Accepted: " + text);
            } else {
                keys.add(each.key());
                open.append("\n  - ").append(text);
            }
        }
        if (!open.isEmpty()) {
            String accept =
                    "safekit module set-macro --set %s -m %s"
                            .formatted(
                                    CommandText.shellWord("ACCEPT=" + String.join(",", keys)),
                                    module.name());
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s keeps running, because its copy differs from it"
                                    .formatted(host.name()))
                    .because(open.toString())
                    .advise(
                            "\nCorrect them, or accept them with:\n  %s\nThe rehearsal has no network",
                            accept);
        }
    }

    private void hold(String id) throws IOException, CommandFailed {
        host.install("source", module.name());
        host.install("containers", module.name());
        var arguments = new ArrayList<>(List.of(id, source.needsBlock() ? "block" : "keep"));
        arguments.addAll(list().units());
        String _ = onSource("hold", arguments);
        renewal.startAfter(RENEWAL);
    }

    /** The next renewal may succeed, and {@link ImportStep#CONFIRM} notices a lease that ended. */
    private void renew() {
        try {
            String _ = onSource("renew", List.of());
        } catch (IOException | CommandFailed e) {
            LOG.log(System.Logger.Level.WARNING, "an import cannot renew its lease: {0}", e);
        }
    }

    private void stopSource() throws IOException, CommandFailed {
        reporter.step("Stopping the services of " + host.name());
        String _ = onSource("stop", List.of(), Deadline.UNLIMITED, reporter::isCancelled);
        source.stopOthers(reporter::isCancelled);
    }

    private Event settle(Import state) throws IOException, CommandFailed {
        String answer =
                onSource("settle", List.of(state.record().id()), SETTLE_TIMEOUT, () -> false);
        if (answer.equals("retired")) {
            return new Event.Retired();
        }
        if (!answer.equals("running")) {
            throw new CommandFailed(Code.FAILED, host.name() + " has not reported its state");
        }
        if (state.hasFailed()) {
            reporter.step("The services of %s run as before".formatted(host.name()));
        }
        return new Event.Done();
    }

    private String onSource(String action, List<String> more) throws IOException, CommandFailed {
        return onSource(action, more, LEASE, () -> false);
    }

    /** Returns the last line of the output, because a login may print others. */
    private String onSource(
            String action, List<String> more, Duration timeout, BooleanSupplier cancelled)
            throws IOException, CommandFailed {
        var arguments = new ArrayList<>(List.of(action, module.name()));
        arguments.addAll(more);
        return host.run("source", arguments, timeout, cancelled)
                .lines()
                .reduce("", (_, last) -> last);
    }
}
