package safekit.node.admin.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.core.maintenance.Announcement;
import safekit.core.maintenance.Window;
import safekit.linux.process.ProcessIdentity;
import safekit.node.admin.install.Modules;
import safekit.node.admin.maintenance.CommandRuns;
import safekit.node.admin.maintenance.MaintenanceKeeper;
import safekit.node.admin.supervision.ModuleStates;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.ModuleHome;
import safekit.node.local.Answer;

/** The commands {@code safekit maintenance} (docs/manual/maintenance.md). */
public final class MaintenanceVerbs {
    private static final String DEFAULT_DURATION = "2h";
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Modules modules;
    private final MaintenanceKeeper keeper;
    private final ClusterMembers members;
    private final CommandRuns runs;

    public MaintenanceVerbs(
            Modules modules,
            ModuleStates states,
            MaintenanceKeeper keeper,
            ClusterMembers members) {
        this.modules = modules;
        this.keeper = keeper;
        this.members = members;
        runs = new CommandRuns(modules, states, keeper);
    }

    /** Call it after the commands that start modules and change their states were registered. */
    public void register(Commands commands) {
        commands.modify("maintenance on", this::on);
        commands.modify("maintenance off", this::off);
        commands.modify("maintenance begin", this::begin);
        commands.modifyWithCode("maintenance end", (call, answer) -> end(commands, call, answer));
        commands.look(
                "maintenance run",
                (_, _) -> {
                    throw new CommandFailed(
                            "maintenance run works on this node only, and needs -- before the"
                                    + " command: safekit maintenance run -m AM -- COMMAND");
                });
        for (String verb :
                List.of("start", "prim", "primforce", "swap", "deconfig", "module uninstall")) {
            commands.guard(verb, (call, _) -> refuseDuringRun(call));
        }
        for (String verb : List.of("restart", "stopstart")) {
            commands.guard(verb, (call, _) -> refuseChecker(call));
        }
    }

    private void on(Invocation call, Answer answer) throws IOException, CommandFailed {
        String duration = call.has("duration") ? call.text("duration") : DEFAULT_DURATION;
        Long seconds = Window.seconds(duration);
        if (seconds == null) {
            throw new CommandFailed(
                    "--for takes a duration of at most a year, such as 30m, 2h or 1d, not '%s'"
                            .formatted(duration));
        }
        String reason = call.text("reason");
        if (reason.codePointCount(0, reason.length()) > Window.REASON_LENGTH) {
            throw new CommandFailed(
                    "--reason takes at most %d characters".formatted(Window.REASON_LENGTH));
        }
        ModuleHome module = modules.requiredActive(call.module());
        long now = System.currentTimeMillis();
        Window window =
                keeper.change(module, old -> old.opened(now, seconds, call.author(), reason));
        awaitOthers(module.name(), window, answer);
        answer.line(
                "%s is in maintenance until %s: checkers, process monitoring and failover are off."
                        .formatted(module.name(), MaintenanceKeeper.date(window.until())));
    }

    private void off(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.requiredActive(call.module());
        long now = System.currentTimeMillis();
        awaitOthers(
                module.name(),
                keeper.change(module, old -> old.closed(now, call.author())),
                answer);
        answer.line("%s is not in maintenance any more.".formatted(module.name()));
    }

    /** Waits until all reachable nodes of the module have this window or a newer one. */
    private void awaitOthers(String module, Window window, Answer answer) throws CommandFailed {
        keeper.requireApplied(module);
        long deadline = System.nanoTime() + CONFIRM_TIMEOUT.toNanos();
        List<String> behind = behind(module, window);
        while ((!behind.isEmpty() || !members.isSettled()) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL.toNanos());
            behind = behind(module, window);
        }
        for (String node : members.silent().keySet()) {
            answer.error(
                    "Note: %s is unreachable. It follows as soon as it is back.".formatted(node));
        }
        if (!behind.isEmpty()) {
            throw new CommandFailed(
                    ("it is set on this node, but %s did not confirm it. An older SafeKit has no"
                                    + " maintenance mode; check the versions with: safekit -H \"*\" level")
                            .formatted(String.join(", ", behind)));
        }
    }

    private List<String> behind(String module, Window window) {
        return keeper.others(module).entrySet().stream()
                .filter(each -> each.getValue().window().serial() < window.serial())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Prints the directories that need an overlay, one per line. */
    private void begin(Invocation call, Answer answer) throws IOException, CommandFailed {
        ProcessIdentity owner = owner(call);
        List<ModuleHome> selected = selected(call);
        // If one fails, the keeper cleans up after the others as soon as the owner has exited.
        for (ModuleHome module : selected) {
            for (Path directory : runs.begin(module, owner, call.author(), answer)) {
                answer.line(directory.toString());
            }
        }
    }

    private int end(Commands commands, Invocation call, Answer answer)
            throws IOException, CommandFailed {
        ProcessIdentity owner = owner(call);
        boolean succeeded = call.number("status", 0) == 0;
        int code = 0;
        for (String name : modules.configured()) {
            ModuleHome module = modules.required(name);
            try {
                if (runs.isOwnedBy(module, owner)) {
                    runs.end(
                            module,
                            succeeded,
                            () -> commands.run("restart", name, call, answer),
                            answer);
                }
            } catch (CommandFailed e) {
                answer.error("Error: " + e.sentence());
                code = 1;
            } catch (IOException e) {
                answer.error("Error: %s: %s".formatted(name, e.getMessage()));
                code = 1;
            }
        }
        return code;
    }

    private static ProcessIdentity owner(Invocation call) throws IOException, CommandFailed {
        ProcessIdentity owner = ProcessIdentity.of(call.number("owner", 0));
        if (owner == null) {
            throw new CommandFailed("there is no process " + call.text("owner"));
        }
        return owner;
    }

    /** The modules that the options name, or else all. */
    private List<ModuleHome> selected(Invocation call) throws IOException, CommandFailed {
        List<String> names =
                call.has("module")
                        ? Stream.of(call.text("module").split("\n", -1))
                                .map(String::strip)
                                .distinct()
                                .toList()
                        : modules.configured();
        var selected = new ArrayList<ModuleHome>();
        for (String name : names) {
            selected.add(modules.requiredActive(name));
        }
        return selected;
    }

    /** While a command runs, the node must not get the application, lose it, or forget the run. */
    private void refuseDuringRun(Invocation call) throws IOException, CommandFailed {
        String name = call.module();
        if (!modules.isConfigured(name)) {
            return;
        }
        String where = runs.isRunning(modules.requiredActive(name)) ? "this node" : "";
        if (call.verb().equals("swap")) {
            for (Map.Entry<String, Announcement> other : keeper.others(name).entrySet()) {
                if (other.getValue().run() == Announcement.Run.RUNNING) {
                    where = other.getKey();
                }
            }
        }
        if (!where.isEmpty()) {
            throw new CommandFailed(
                    "%s is refused while safekit maintenance run is running for %s on %s"
                            .formatted(call.verb(), name, where));
        }
    }

    /** Custom checkers give commands themselves, so they are held back here. */
    private void refuseChecker(Invocation call) throws CommandFailed {
        if (call.counted() && keeper.refusesChecker(call.module())) {
            throw new CommandFailed(
                    "%1$s is in maintenance, so %2$s with -i is refused. To end it: safekit maintenance off -m %1$s"
                            .formatted(call.module(), call.verb()));
        }
    }
}
