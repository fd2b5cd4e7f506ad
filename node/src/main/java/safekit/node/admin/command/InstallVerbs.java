package safekit.node.admin.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.compare.Difference;
import safekit.core.compare.ModuleIds;
import safekit.core.config.module.ModuleConfig;
import safekit.node.address.VirtualAddresses;
import safekit.node.admin.install.Configuration;
import safekit.node.admin.install.FreedDirectories;
import safekit.node.admin.install.History;
import safekit.node.admin.install.Installation;
import safekit.node.admin.install.Modules;
import safekit.node.admin.install.PortList;
import safekit.node.admin.install.RetainedQuarantines;
import safekit.node.admin.supervision.RunningModule;
import safekit.node.admin.supervision.Stops;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.admin.table.KnownNodes;
import safekit.node.admin.table.MirrorPairs;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.disk.DurableFile;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.local.Answer;
import safekit.node.setup.KeptPair;
import safekit.node.store.UserSetting;

/**
 * The commands that install and configure modules: {@code module ...}, {@code config}, {@code
 * deconfig} and those that show configurations. Only one of them changes something at a time.
 */
public final class InstallVerbs {
    private static final int KEY_BYTES = 32;
    private static final int DEFAULT_CLUSTER_PORT = 4800;
    private static final long POLL_NANOS = 50_000_000;

    private final Modules modules;
    private final Installation installation;
    private final Configuration configuration;
    private final History history;
    private final ClusterCommands cluster;
    private final Supervisor supervisor;
    private final Stops stops;
    private final MirrorPairs pairs;
    private final Supplier<Map<String, Integer>> idsElsewhere;
    private final Runnable published;
    private final KnownNodes nodes;
    private final ReentrantLock one = new ReentrantLock();
    private @Nullable Reservation reservation;

    public InstallVerbs(
            Home home,
            Modules modules,
            ClusterCommands cluster,
            Supervisor supervisor,
            Stops stops,
            MirrorPairs pairs,
            Supplier<Map<String, Integer>> idsElsewhere,
            Runnable published,
            KnownNodes nodes) {
        this.modules = modules;
        this.installation = new Installation(home, modules);
        this.configuration = new Configuration(home, modules);
        this.history = new History(home);
        this.cluster = cluster;
        this.supervisor = supervisor;
        this.stops = stops;
        this.pairs = pairs;
        this.idsElsewhere = idsElsewhere;
        this.published = published;
        this.nodes = nodes;
    }

    public void register(Commands commands) {
        commands.modify("module install", free(alone(this::install)));
        commands.modify(
                "module uninstall", free(changing(stopped("uninstall", alone(this::uninstall)))));
        commands.modify("module genkey", alone((call, answer) -> key(call, true)));
        commands.modify("module delkey", alone((call, answer) -> key(call, false)));
        commands.modify("config", free(changing(this::configure)));
        commands.modify("deconfig", free(changing(this::deconfigure)));
        commands.look("confcheck", this::confcheck);
        commands.look(
                "confhistory",
                (call, answer) ->
                        history.lines(modules.required(call.module())).forEach(answer::line));
        commands.query(
                "confdiff",
                (call, answer) ->
                        history.difference(
                                        modules.required(call.module()),
                                        call.option("date"),
                                        answer)
                                ? 1
                                : 0);
        commands.modify("confrestore", free(alone(this::restore)));
        commands.look(
                "confinfo",
                (call, answer) -> configuration.confinfo(call.module()).forEach(answer::line));
        commands.look(
                "module list",
                (call, answer) -> modules.installed().keySet().forEach(answer::line));
        commands.look(
                "module listid",
                (call, answer) ->
                        modules.installed().forEach((name, id) -> answer.line(name + " " + id)));
        commands.look("module getports", this::ports);
    }

    /** Knows what other nodes do with the same module. */
    interface Reservation {
        /** Refuses a command when somebody else works on its module. */
        void check(Invocation call) throws IOException, CommandFailed;

        /** Called when the command has given the module another active configuration, or none. */
        void changed(Invocation call) throws IOException, CommandFailed;
    }

    /** Sets who decides from now on whether a module may be changed. */
    void reserve(Reservation by) {
        reservation = by;
    }

    private Commands.Act free(Commands.Act act) {
        return (call, answer) -> {
            if (reservation != null) {
                reservation.check(call);
            }
            act.run(call, answer);
        };
    }

    private Commands.Act changing(Commands.Act act) {
        return (call, answer) -> {
            act.run(call, answer);
            if (reservation != null) {
                reservation.changed(call);
                published.run();
            }
        };
    }

    /** Does what {@code config} does. */
    void configure(Invocation call, Answer answer) throws IOException, CommandFailed {
        stopped("config", alone(this::config)).run(call, answer);
    }

    /** Does what {@code deconfig} does. */
    void deconfigure(Invocation call, Answer answer) throws IOException, CommandFailed {
        stopped("deconfig", alone(this::deconfig)).run(call, answer);
    }

    /** Completes or undoes what was interrupted when safeadmin died. */
    public void recover() throws IOException {
        configuration.recover();
    }

    /**
     * Waits until the module has stopped, if a stop was ordered before, and then does the work.
     * Meanwhile other modules can be configured.
     */
    private Commands.Act stopped(String command, Commands.Act act) {
        return (call, answer) -> {
            stops.awaitEnd(call.module(), command, answer);
            act.run(call, answer);
        };
    }

    private Commands.Act alone(Commands.Act act) {
        return (call, answer) -> {
            awaitTurn(answer);
            try {
                act.run(call, answer);
            } finally {
                one.unlock();
            }
        };
    }

    private void awaitTurn(Answer answer) throws CommandFailed {
        if (one.tryLock()) {
            return;
        }
        answer.error("another command works on the modules: waiting for its end");
        while (!one.tryLock()) {
            if (answer.isAbandoned()) {
                throw new CommandFailed("nobody waits for this command any more");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private void install(Invocation call, Answer answer) throws IOException, CommandFailed {
        String name = call.module();
        int asked = call.number("id", 0);
        if (call.has("id") && asked == 0) {
            throw new CommandFailed("a module id is at least 1");
        }
        supervisor.whileStopped(
                name,
                () -> {
                    Installation.Installed done =
                            installation.install(
                                    name,
                                    call.option("file"),
                                    asked,
                                    call.has("reinstall"),
                                    idsElsewhere.get());
                    answer.line("Module %s installed with id %d".formatted(name, done.id()));
                    done.warnings().forEach(answer::error);
                    String source = "It was made from " + done.archive();
                    if (done.isBackup()) {
                        answer.error(
                                source + ", the backup of an uninstalled module without its key");
                    } else if (done.hadChoice()) {
                        answer.error(source);
                    }
                });
        published.run();
    }

    private void uninstall(Invocation call, Answer answer) throws IOException, CommandFailed {
        String name = call.module();
        supervisor.whileStopped(
                name,
                () -> {
                    List<Path> directories = release(name, answer);
                    if (call.has("discard")) { // It was never finished: init undoes its own work.
                        installation.discard(name, directories);
                        return;
                    }
                    ModuleHome module = modules.required(name);
                    Path keyless = installation.uninstall(name, directories);
                    RetainedQuarantines.report(module, answer);
                    if (keyless != null) {
                        answer.error(
                                ("%s does not hold the key of the module: to install it again, copy"
                                                + " conf/modulekey.dat from the other node")
                                        .formatted(keyless));
                    }
                });
        published.run();
    }

    private void config(Invocation call, Answer answer) throws IOException, CommandFailed {
        String name = call.module();
        ModuleHome module = modules.required(name);
        Cluster applied = cluster.required();
        // A process that starts reads the configuration, and could keep one that is then refused.
        supervisor.questions().awaitProcess(name);
        if (supervisor.runs(name)) {
            if (call.has("peer")) {
                nameWhileRunning(module, call.text("peer"));
            }
            var user = new RunningModule(name, modules, supervisor.questions(), answer);
            var switches = new ArrayList<String>();
            supervisor.whileNoneStarts(
                    name,
                    () -> {
                        configuration.config(
                                name, applied, call.request().environment(), user, answer);
                        history.keep(module, call.author());
                        switches.addAll(UserSetting.reset(module));
                    });
            supervisor.settings().lifeChecks().reconfigured(name, supervisor.settings());
            supervisor.settings().bootConfigured(module);
            published.run();
            Firewall.open(module, answer);
            user.reset(switches, supervisor.settings().failover(module));
            tellDifferences(call, answer);
            return;
        }
        supervisor.whileStopped(
                name,
                () -> {
                    if (call.has("peer")) {
                        pairs.name(module, call.text("peer"));
                    }
                    adoptId(call, answer);
                    ModuleConfig before = former(module);
                    var noLonger = new ArrayList<>(FreedDirectories.of(before));
                    configuration.config(
                            name,
                            applied,
                            call.request().environment(),
                            Configuration.User.NOBODY,
                            answer);
                    history.keep(module, call.author());
                    VirtualAddresses.removeAll(module, before);
                    UserSetting.reset(module);
                    supervisor.settings().bootConfigured(module);
                    List<Path> now = FreedDirectories.of(modules.active(name));
                    noLonger.removeAll(now);
                    var added = new ArrayList<>(now);
                    added.removeAll(FreedDirectories.of(before));
                    boolean more = noLonger.size() < FreedDirectories.of(before).size();
                    supervisor.configurationChanged(name, false);
                    try {
                        FreedDirectories.open(module, noLonger);
                        FreedDirectories.mark(module, more ? added : List.of());
                    } finally {
                        supervisor.configurationChanged(name, true);
                    }
                });
        published.run();
        Firewall.open(module, answer);
        tellDifferences(call, answer);
    }

    /**
     * Gives a running module the name of its second node. That is possible only while it has none,
     * because a pair that runs must stay together.
     */
    private void nameWhileRunning(ModuleHome module, String peer)
            throws IOException, CommandFailed {
        if (pairs.obstacle(module.name()) == null) {
            throw RunningModule.refusal(module.name(), "is running and keeps its other node");
        }
        pairs.name(module, peer);
    }

    /**
     * Gives the module the id that it has on the other nodes, because with different ids they would
     * not hear each other. Another module that has this id here gets a new one.
     */
    private void adoptId(Invocation call, Answer answer) throws IOException, CommandFailed {
        String name = call.module();
        Map<String, Integer> here = modules.installed();
        var wanted = new HashMap<>(nodes.configuredElsewhere(here));
        if (call.has("delivery") && call.has("id") && !modules.isConfigured(name)) {
            wanted.putIfAbsent(name, call.number("id", 1)); // Its giver configures it last.
        }
        Map<String, Integer> changes = ModuleIds.changes(name, here, wanted, idsElsewhere.get());
        for (String other : changes.keySet()) {
            if (supervisor.runs(other)) {
                throw new CommandFailed(
                        ("the module %1$s has the id %2$d on the other nodes, which %3$s has here:"
                                        + " run safekit stop -m %3$s, then %4$s")
                                .formatted(
                                        name,
                                        changes.get(name),
                                        other,
                                        call.has("delivery")
                                                ? "the command again"
                                                : "safekit config -m " + name));
            }
        }
        for (Map.Entry<String, Integer> change : changes.entrySet()) {
            String other = change.getKey();
            if (!other.equals(name)) {
                supervisor.whileStopped(other, () -> renumber(other, change.getValue(), answer));
            }
        }
        Integer id = changes.get(name);
        if (id != null) {
            renumber(name, id, answer);
        }
    }

    private void renumber(String name, int id, Answer answer) throws IOException, CommandFailed {
        installation.renumber(name, id);
        boolean configured = modules.isConfigured(name);
        supervisor.configurationChanged(name, configured);
        if (configured) {
            Firewall.open(modules.required(name), answer);
        }
        answer.line(
                "Module %s has the id %d from now on, for the other nodes' sake"
                        .formatted(name, id));
    }

    /** Tells what is still different on the other nodes, with the command that changes it. */
    private void tellDifferences(Invocation call, Answer answer) throws IOException, CommandFailed {
        if (call.has("delivery")) {
            return; // The other nodes get the same in a moment.
        }
        String name = call.module();
        List<Difference> differences = nodes.differences(name);
        differences.forEach(each -> answer.error(each.text()));
        if (!differences.isEmpty()) {
            List<String> pair = KeptPair.read(modules.required(name)).nodes();
            answer.error(
                    "All its nodes get what this one has by: safekit -H %s -E %s"
                            .formatted(pair.isEmpty() ? "\"*\"" : String.join(",", pair), name));
        }
        String obstacle = pairs.obstacle(name);
        if (obstacle != null) {
            answer.error("%s cannot start yet: %s".formatted(name, obstacle));
        }
    }

    /**
     * The configuration before this one; null when it cannot be read. Then nobody knows which
     * directories were protected, so the next reintegration compares everything.
     */
    private @Nullable ModuleConfig former(ModuleHome module) throws IOException {
        ModuleConfig before = modules.readable(module.name());
        if (before == null && modules.isConfigured(module.name())) {
            FreedDirectories.distrust(module);
        }
        return before;
    }

    private void restore(Invocation call, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.required(call.module());
        history.restore(module, call.required("date"), call.author());
        answer.line(
                "%1$s has the files of %2$s again; to apply them: %3$s"
                        .formatted(module.current(), call.text("date"), applyCommand(module)));
    }

    /** The command that applies a module's edited files on all nodes that have the module. */
    private String applyCommand(ModuleHome module) throws IOException, CommandFailed {
        List<String> all = cluster.current() == null ? List.of() : nodes.of(module);
        return all.size() < 2
                ? "safekit config -m " + module.name()
                : "safekit -H %s -E %s".formatted(String.join(",", all), module.name());
    }

    private void confcheck(Invocation call, Answer answer) throws IOException, CommandFailed {
        String name = call.module();
        ModuleConfig next =
                configuration.confcheck(
                        name, cluster.required(), call.request().environment(), answer);
        if (supervisor.runs(name)) {
            var user = new RunningModule(name, modules, supervisor.questions(), answer);
            try {
                user.admit(modules.required(name), next);
            } catch (CommandFailed refused) {
                answer.error("safekit config refuses this now: " + refused.sentence());
            }
        }
    }

    private void deconfig(Invocation call, Answer answer) throws IOException, CommandFailed {
        String name = call.module();
        supervisor.whileStopped(
                name,
                () -> {
                    List<Path> _ = release(name, answer);
                });
        published.run();
    }

    /**
     * Removes the active configuration. The fences over its directories go first. If safeadmin dies
     * in between, the module is still configured, and the next start sets them up again.
     */
    private List<Path> release(String name, Answer answer) throws IOException, CommandFailed {
        ModuleHome module = modules.required(name);
        ModuleConfig before = former(module);
        List<Path> directories = FreedDirectories.of(before);
        supervisor.configurationChanged(name, false);
        try {
            VirtualAddresses.removeAll(module, before);
            FreedDirectories.open(module, directories);
            configuration.deconfig(name, answer);
            KeptPair.forget(module);
            Firewall.close(module, answer);
        } finally {
            if (modules.isConfigured(name)) {
                supervisor.configurationChanged(name, true);
            }
        }
        return directories;
    }

    private void key(Invocation call, boolean generate) throws IOException, CommandFailed {
        ModuleHome module = modules.required(call.module());
        Path file = module.current().resolve("conf/modulekey.dat");
        if (generate) {
            byte[] key = new byte[KEY_BYTES];
            new SecureRandom().nextBytes(key);
            DurableFile.writePrivately(
                    file,
                    (HexFormat.of().formatHex(key) + "\n").getBytes(StandardCharsets.US_ASCII));
        } else {
            Files.deleteIfExists(file);
        }
    }

    private void ports(Invocation call, Answer answer) throws IOException, CommandFailed {
        Cluster applied = cluster.current();
        int clusterPort = applied == null ? DEFAULT_CLUSTER_PORT : applied.config().port();
        String name = call.option("module");
        int id = call.number("id", 0);
        if (name == null) {
            for (var entry : modules.installed().entrySet()) {
                name = entry.getValue() == id ? entry.getKey() : name;
            }
        }
        ModuleConfig config = null;
        if (name != null) {
            ModuleHome module = modules.required(name);
            id = modules.id(module);
            config = known(module, call);
        }
        if (id < 1 || id > 10_000) {
            throw new CommandFailed("a module id is between 1 and 10000");
        }
        PortList.of(clusterPort, id, config).forEach(answer::line);
    }

    /**
     * The active configuration; without one, what can be read of the one that administrators edit.
     */
    private @Nullable ModuleConfig known(ModuleHome module, Invocation call) throws IOException {
        ModuleConfig active = modules.active(module.name());
        return active != null
                ? active
                : Configuration.readable(module, call.request().environment());
    }
}
