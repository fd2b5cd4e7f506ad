package safekit.node.script;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.core.base.LocalTimestamp;
import safekit.core.config.module.application.ApplicationKind;
import safekit.core.config.module.application.ApplicationKind.Hook;
import safekit.core.config.module.application.User;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.Text;
import safekit.core.diagnostics.status.ApplicationProblems;
import safekit.core.ha.script.Family;
import safekit.core.ha.script.ScriptCall;
import safekit.core.ha.script.Userlog;
import safekit.linux.concurrent.Threads;
import safekit.linux.process.ControlGroup;
import safekit.linux.process.RunningScript;
import safekit.linux.process.Script;
import safekit.linux.process.ScriptEnd;
import safekit.linux.process.ScriptOutput;
import safekit.linux.process.ScriptRunner;
import safekit.node.errd.SandboxProcesses;
import safekit.node.errd.Systemctl;
import safekit.node.home.ModuleHome;
import safekit.node.store.Dates;

/**
 * Runs the scripts of a module one after the other (docs/manual/scripts.md). They run as root in
 * SAFEUSERBIN, each in a process group of its own. Their output goes to a userlog, and stop scripts
 * have time limits. One thread calls {@link #run}; any thread may call {@link #kill}.
 */
public final class Scripts {
    /** The time between SIGTERM and SIGKILL for a script that must end. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    /** For how long after a start the application's errors count as errors of that start. */
    private static final Duration STARTUP = Duration.ofMinutes(5);

    /** How long a start waits for the sizes of the logs, which may be on a hanging disk. */
    private static final long MARK_MILLIS = 50;

    /** How long the stop after a failure waits for the errors in those logs. */
    private static final long ERRORS_MILLIS = 2000;

    /** EX_TEMPFAIL: with this exit code, a start script reports services that have not started. */
    private static final ScriptEnd INCOMPLETE = new ScriptEnd.Exited(75);

    private final ModuleHome home;
    private final Consumer<LogLine> log;
    private final OrphanedScript noted;
    private final ApplicationMark application;
    private final ScriptServices services;
    private final @Nullable ControlGroup group;
    private final Map<Family, Problem> failedStarts = new ConcurrentSkipListMap<>();
    private volatile @Nullable Problem lastFailedStart;
    private volatile @Nullable CompletableFuture<ApplicationLog.Mark> lastStart;
    private volatile @Nullable Family incomplete;
    private volatile Settings settings;
    private volatile @Nullable RunningScript running;
    private volatile @Nullable String starting;

    /** The settings of {@code <user>}, and the environment that follows from them. */
    private record Settings(@Nullable User user, Map<String, String> environment) {}

    /**
     * @param user null when the module runs no scripts
     */
    public Scripts(ModuleHome home, @Nullable User user, Consumer<LogLine> log) {
        this.home = home;
        this.log = log;
        settings = new Settings(user, environment(home, user));
        group = ModuleGroup.of(home.name());
        noted = OrphanedScript.of(home);
        application = new ApplicationMark(home);
        services =
                new ScriptServices(
                        home.userVar(),
                        Systemctl.SYSTEM,
                        text -> log.accept(Message.PRINT_EVENT.line(text).from("heart")));
    }

    /**
     * Takes another {@code <user>} for the scripts that begin from now on. Any thread may call it.
     */
    public void reconfigure(@Nullable User user) {
        settings = new Settings(user, environment(home, user));
    }

    /** The environment variables of scripts beside those of the daemon. */
    public static Map<String, String> environment(ModuleHome home, @Nullable User user) {
        var all = new TreeMap<String, String>();
        if (user != null) {
            user.variables().forEach(variable -> all.put(variable.name(), variable.value()));
        }
        all.put("SAFE", home.home().safe().toString());
        all.put("SAFEMODULE", home.name());
        all.put("SAFEBIN", home.home().bin().toString());
        all.put("SAFEUSERBIN", home.userBin().toString());
        all.put("SAFEUSERCONF", home.userConf().toString());
        all.put("SAFEVAR", home.home().var().toString());
        all.put("SAFEUSERVAR", home.userVar().toString());
        return all;
    }

    /** The {@link #environment} for scripts that run outside a module's transitions. */
    public static Map<String, String> resolvedEnvironment(
            ModuleHome home, @Nullable User user, Consumer<String> warnings) {
        return new ScriptServices(home.userVar(), Systemctl.SYSTEM, warnings)
                .resolved(environment(home, user));
    }

    /**
     * Runs a script to its end, or to its time limit. A script that the module does not have is
     * skipped.
     *
     * @return whether it ended by itself with exit code 0, or was skipped
     */
    public boolean run(ScriptCall call) {
        return run(call, Scripts::limit);
    }

    /**
     * The same as {@link #run}, but {@code forcestoptimeout} limits all scripts, also those that
     * usually have no limit.
     */
    public boolean runLimited(ScriptCall call) {
        return run(call, (_, user) -> user.forceStopTimeout());
    }

    /** Tells the watchdog that this node has lost its role. Returns at once. */
    public void roleLost() {
        application.orphanInBackground();
    }

    private boolean run(ScriptCall call, BiFunction<ScriptCall, User, Duration> limits) {
        application.before(call);
        boolean succeeded = execute(call, limits);
        application.after(call, succeeded);
        return succeeded;
    }

    private boolean execute(ScriptCall call, BiFunction<ScriptCall, User, Duration> limits) {
        Path file = find(home.userBin(), call.name());
        Settings now = settings;
        User user = now.user();
        if (user == null || file == null) {
            return true;
        }
        if (group != null) {
            SandboxProcesses.kill();
        }
        ScriptOutput output = output(call, user);
        Duration limit = limits.apply(call, user);
        var script =
                new Script(
                        file,
                        services.arguments(call),
                        services.before(call, now.environment()),
                        home.userBin(),
                        output,
                        limit,
                        GRACE);
        Path userlog = output instanceof ScriptOutput.ToFile toFile ? toFile.file() : null;
        long before = userlog == null ? 0 : userlog.toFile().length();
        boolean starts = Family.startedBy(call.name()).isPresent();
        boolean startsApplication =
                List.of(Family.prim.start(), Family.both.start()).contains(call.name());
        if (startsApplication) {
            var mark = Threads.supply("log sizes", applicationLog()::mark);
            lastStart = mark;
            boolean _ =
                    mark.handle((_, _) -> true)
                            .completeOnTimeout(false, MARK_MILLIS, TimeUnit.MILLISECONDS)
                            .join();
        }
        ScriptEnd end = starts ? awaitStart(inModuleGroup(script), call.name()) : await(script);
        services.after(call);
        boolean succeeded = ended(call, limit, end);
        for (Family family : Family.values()) {
            if (call.name().equals(family.start()) && !succeeded) {
                String written = userlog == null ? "" : Userlogs.tail(userlog, before);
                Problem problem =
                        ApplicationProblems.failedScript(
                                home.name(),
                                call.name(),
                                applicationLog().masked(written),
                                startsApplication ? errorsOfStartAfter(Instant.EPOCH) : "");
                failedStarts.put(
                        family,
                        end.equals(INCOMPLETE) ? problem.with("advice", Text.empty()) : problem);
                lastFailedStart = problem;
                incomplete = end.equals(INCOMPLETE) ? family : incomplete;
            } else if (call.name().equals(family.start()) || call.name().equals(family.stop())) {
                incomplete = incomplete == family ? null : incomplete;
                failedStarts.remove(family);
            }
        }
        return succeeded;
    }

    /**
     * The start scripts that failed at their last run, until their stop scripts have run, and the
     * one that is waiting for something.
     */
    public List<Problem> problems() throws IOException {
        var problems = new ArrayList<>(failedStarts.values());
        String script = starting;
        if (script != null && Files.exists(waitingFile())) {
            String reason = applicationLog().masked(Userlogs.tail(waitingFile(), 0));
            problems.add(ApplicationProblems.waitingScript(home.name(), script, reason));
        }
        return problems;
    }

    /** Those of the running start script; none without cgroups. Any thread may call it. */
    public List<Long> processesOfStart() throws IOException {
        return starting == null || group == null
                ? List.of()
                : ControlGroup.members().getOrDefault(group, List.of());
    }

    private Path waitingFile() {
        return home.userVar().resolve("waiting");
    }

    /** Whether the start script has left services that did not start to process monitoring. */
    public boolean awaitsServices() {
        return incomplete != null;
    }

    /** Those services are running now. */
    public void servicesStarted() {
        Family family = incomplete;
        if (family != null) {
            incomplete = null;
            failedStarts.remove(family);
        }
    }

    public ApplicationLog applicationLog() {
        return new ApplicationLog(home, settings.environment());
    }

    /** The errors that the application has logged since its start; empty unless that was recent. */
    public String applicationErrors() {
        return errorsOfStartAfter(Instant.now().minus(STARTUP));
    }

    private String errorsOfStartAfter(Instant earliest) {
        CompletableFuture<ApplicationLog.Mark> mark = lastStart;
        if (mark == null) {
            return "";
        }
        Supplier<String> errors =
                () ->
                        mark.join().time().isBefore(earliest)
                                ? ""
                                : applicationLog().errorsSince(mark.join());
        return Threads.supply("log errors", errors)
                .completeOnTimeout("", ERRORS_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    /** The latest failure of a start script, even if its stop script has run since. */
    public Optional<Problem> lastFailedStart() {
        return Optional.ofNullable(lastFailedStart);
    }

    /** How to run the program of a custom checker. Any thread may call it. */
    public Script program(Checker.Custom checker) {
        var arguments = new ArrayList<>(List.of(home.name(), checker.resource()));
        arguments.addAll(checker.words());
        return program(checker.resource(), checker.exec(), arguments);
    }

    /**
     * How to run a program that is no script of a transition. It runs like those, but without a
     * time limit. Any thread may call it.
     *
     * @param name part of the name of its output file
     */
    public Script program(String name, String executable, List<String> arguments) {
        var call = new ScriptCall(name, List.of(), List.of(), ScriptCall.Timeout.NONE);
        Path file = home.userBin().resolve(executable);
        Settings now = settings;
        return new Script(
                file,
                arguments,
                now.environment(),
                home.userBin(),
                output(call, now.user()),
                Duration.ZERO,
                GRACE);
    }

    /** Makes what the script starts count as a part of the application. */
    public Script inModuleGroup(Script script) {
        return group == null || !Files.isExecutable(script.executable())
                ? script
                : group.enclose(script);
    }

    /** Logs which script begins, and creates its userlog. */
    private ScriptOutput output(ScriptCall call, @Nullable User user) {
        LocalTimestamp now = Dates.local(Dates.nowMicros());
        if (user == null || user.logging() == User.Logging.NONE) {
            log.accept(Userlog.startedWithoutFile(call));
            return new ScriptOutput.Discarded();
        }
        log.accept(Userlog.started(call, now));
        Path userlog = home.userVar().resolve(Userlog.fileName(call, now));
        return Userlogs.begin(userlog, Userlog.header(call, now) + "\n")
                ? new ScriptOutput.ToFile(userlog, 1024L * user.userLogSizeKilobytes())
                : new ScriptOutput.Discarded();
    }

    /** Kills the running script with its process group, if there is one. */
    public void kill() {
        RunningScript now = running;
        if (now != null) {
            now.kill();
        }
    }

    /** Deletes the oldest userlogs when all together are larger than {@code userlogsize}. */
    public void pruneUserlogs() throws IOException {
        User user = settings.user();
        if (user != null) {
            new Userlogs(home).prune(1024L * user.userLogSizeKilobytes());
        }
    }

    /**
     * Finds the script with this name, or else with {@code .sh} behind it. Files that are not
     * executable do not count.
     */
    public static @Nullable Path find(Path directory, String name) {
        for (String candidate : List.of(name, name + ".sh")) {
            Path file = directory.resolve(candidate);
            if (Files.isRegularFile(file) && Files.isExecutable(file)) {
                return file;
            }
        }
        return null;
    }

    /** Null unless the directory has that script, and SafeKit calls it for this application. */
    public static @Nullable Path find(Path directory, ApplicationKind kind, Hook hook) {
        return kind.calls(hook) ? find(directory, hook.script()) : null;
    }

    private ScriptEnd awaitStart(Script script, String name) {
        // A script that was killed may have left the file.
        boolean _ = waitingFile().toFile().delete();
        starting = name;
        try {
            return await(new StartHold(home).applyTo(script));
        } finally {
            starting = null;
        }
    }

    private ScriptEnd await(Script script) {
        var end = new CompletableFuture<ScriptEnd>();
        running = ScriptRunner.start(script, noted::note, end::complete);
        try {
            return end.join();
        } finally {
            running = null;
            noted.forget();
        }
    }

    private boolean ended(ScriptCall call, Duration limit, ScriptEnd end) {
        switch (end) {
            case ScriptEnd.Exited(int code) -> {
                if (code != 0) {
                    log.accept(Message.SCRIPT_FAILED.line(call.shown(), code));
                }
                return code == 0;
            }
            case ScriptEnd.TimedOut _ ->
                    log.accept(
                            Message.SCRIPT_KILLED.line(
                                    call.shown(), limit.toSeconds(), attribute(call)));
            case ScriptEnd.Killed _ ->
                    log.accept(Message.SCRIPT_FAILED.line(call.shown(), "a signal: killed"));
            case ScriptEnd.NotStarted(String reason) ->
                    log.accept(Message.SCRIPT_FAILED.line(call.shown(), reason));
        }
        return false;
    }

    private static Duration limit(ScriptCall call, User limits) {
        return switch (call.timeout()) {
            case NONE -> Duration.ZERO;
            case NICE -> limits.niceStopTimeout();
            case FORCE -> limits.forceStopTimeout();
        };
    }

    private static String attribute(ScriptCall call) {
        return call.timeout() == ScriptCall.Timeout.NICE ? "nicestoptimeout" : "forcestoptimeout";
    }

    /** Needs no disk, and is current as soon as a script has ended. */
    public List<Problem> failedStarts() {
        return List.copyOf(failedStarts.values());
    }
}
