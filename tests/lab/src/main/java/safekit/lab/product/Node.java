package safekit.lab.product;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.lab.host.Await;
import safekit.lab.host.LabHost;
import safekit.lab.host.Outcome;

/**
 * A host on which the product is installed. SAFE, SAFEVAR and the replicated directory are on the
 * host's own disk, at the same paths on every node. The commands for its module are methods here.
 * Methods that wait throw an {@link AssertionError} when what they wait for does not come.
 */
public final class Node {
    private static final Duration COMMAND = Duration.ofMinutes(3);
    private static final Duration TRANSITION = Duration.ofMinutes(3);
    private static final Duration MESSAGE = Duration.ofSeconds(60);

    /** How many lines of a log a short report has. */
    private static final int RECENT = 14;

    private final LabHost host;
    private final String module;
    private final Await.Progress progress;
    private final Questions questions;
    private String mark = "";
    private boolean sharesJava;

    Node(LabHost host, String module, Await.Progress progress) {
        this(host, module, progress, null);
    }

    private Node(LabHost host, String module, Await.Progress progress, @Nullable Questions known) {
        this.host = host;
        questions = known == null ? new Questions(host, safe(), safevar()) : known;
        this.module = module;
        this.progress = progress;
        host.define("SAFEVAR", safevar().toString());
        host.define("TZ", ZoneId.systemDefault().getId());
        host.define("SAFEKIT_JAVA_HOME", System.getProperty("java.home"));
        host.define("SAFEKIT_JAVA_OPTIONS", javaOptions());
    }

    /**
     * What the property `lab.java.options` says: more words for the Java of safeadmin and modules.
     */
    public static String javaOptions() {
        return System.getProperty("lab.java.options", "");
    }

    /** This node with its mark, but commands and logs are those of another module. */
    public Node with(String otherModule) {
        var node = new Node(host, otherModule, progress, questions);
        node.mark = mark;
        return node;
    }

    /** The name of the module that commands and logs are about. */
    public String module() {
        return module;
    }

    public LabHost host() {
        return host;
    }

    public String name() {
        return host.name();
    }

    public Path safe() {
        return host.disk().resolve("safekit");
    }

    public Path safevar() {
        return host.disk().resolve("var");
    }

    /** The directory that the module replicates. */
    public Path replicated() {
        return host.disk().resolve("replicated");
    }

    // --- the machine ---

    /** Copies a dist tree to the host, syncs it, and makes an empty replicated directory. */
    void install(Path dist) {
        host.copyIn(dist, safe());
        sh("mkdir -p " + safevar() + " " + replicated() + " && sync -f .").orThrow();
    }

    /**
     * Puts an empty machine with the same name and address in the place of this one, with nothing
     * but the product on it, which runs.
     */
    public void replace() {
        if (host.isOn()) {
            host.powerOff();
        }
        host.powerOn();
        sh("rm -rf " + safe() + " " + safevar() + " " + replicated()).orThrow();
        install(Pair.dist());
        boot();
    }

    /** Replaces the programs with those of this dist tree, and restarts safeadmin. */
    public void changeVersion(Path dist) {
        endDaemon();
        installVersion(dist);
        boot();
    }

    /** Replaces the product's files as a package does: a running safeadmin keeps its version. */
    public void installVersion(Path dist) {
        host.copyIn(dist, host.disk().resolve("dist"));
        sh("rm -r safekit/private/lib && cp -alf dist/. safekit && rm -r dist && sync -f .")
                .orThrow();
    }

    /**
     * Switches the host on if it is off, and starts the daemon. Returns when it answers commands.
     */
    public void boot() {
        boot(List.of(this));
    }

    /** Does the same on several nodes at once. */
    static void boot(List<Node> nodes) {
        nodes.forEach(Node::launchDaemon);
        for (Node node : nodes) {
            String condition = "safeadmin of " + node.name() + " answers";
            try {
                node.awaitThat(condition, TRANSITION, node::daemonAnswers);
            } catch (AssertionError timeout) {
                String output = node.sh("tail -n 30 safeadmin.out").out();
                throw new AssertionError(timeout.getMessage() + "\n" + output, timeout);
            }
        }
    }

    private void launchDaemon() {
        if (!host.isOn()) {
            host.powerOn();
        }
        host.launch(
                host.disk().resolve("safeadmin.out"),
                safe().resolve("private/bin/safeadmin").toString());
    }

    boolean daemonAnswers() {
        return host.isOn() && !questions.ask(List.of("level")).isEmpty();
    }

    /** The process id, inside the host, of the module's process. */
    public long moduleProcess() {
        return process("safekit.node.module.Main", " " + module + " ");
    }

    /** The process id, inside the host, of safeadmin. */
    public long daemonProcess() {
        return process("safekit.node.admin.Main", "" + safevar());
    }

    /** Ends safeadmin as the system does when it shuts down. Returns when it has ended. */
    public void endDaemon() {
        long daemon = daemonProcess();
        sh("kill -TERM " + daemon).orThrow();
        awaitThat("safeadmin of " + name() + " ends", TRANSITION, () -> !runs(daemon));
    }

    /** Kills safeadmin. Returns when it has ended. */
    public void killDaemon() {
        long daemon = daemonProcess();
        host.kill(daemon);
        awaitThat("the killed safeadmin of " + name() + " is gone", MESSAGE, () -> !runs(daemon));
    }

    private boolean runs(long pid) {
        return host.processes().containsKey(pid);
    }

    private long process(String... words) {
        return host.processes(words).keySet().stream()
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + words[0] + " runs on " + name()));
    }

    /** Runs a shell line on the host; its directory is the host's disk. */
    public Outcome sh(String line) {
        return host.exec(COMMAND, "sh", "-c", line);
    }

    /** Replaces a script of the module. The module must be configured afterwards. */
    public void script(String name, String text) {
        String file = safe() + "/modules/" + module + "/bin/" + name;
        String line = "printf %s \"$2\" >\"$1\" && chmod 755 \"$1\"";
        host.exec("sh", "-c", line, "write", file, text).orThrow();
    }

    // --- commands ---

    /**
     * From now on all commands run in one Java process, one at a time, which saves processor time.
     * Their errors are part of their output then.
     */
    public void shareJava() {
        sharesJava = true;
    }

    /**
     * Runs `safekit` with these words in the Java process that the node's questions share. That is
     * for commands which only prepare a test: errors are part of their output.
     */
    Outcome prepare(String... words) {
        return questions.run(List.of(words));
    }

    /** As {@link #prepare}, for a command of the module. */
    Outcome prepareModule(String verb) {
        return prepare(verb, "-m", module);
    }

    /** Runs `safekit` with these words. */
    public Outcome safekit(String... words) {
        if (sharesJava) {
            return prepare(words);
        }
        var line = new ArrayList<String>();
        line.add(safe().resolve("safekit").toString());
        line.addAll(List.of(words));
        return host.exec(COMMAND, line.toArray(String[]::new));
    }

    /** Runs `safekit <words> -m <module>`, which must succeed. */
    public Node order(String... words) {
        attempt(words).orThrow();
        return this;
    }

    /** Runs `safekit <words> -m <module>`, which may fail. */
    public Outcome attempt(String... words) {
        var line = new ArrayList<>(List.of(words));
        line.addAll(List.of("-m", module));
        return safekit(line.toArray(String[]::new));
    }

    public Node start() {
        return order("start");
    }

    public Node stop() {
        return order("stop");
    }

    public Node prim() {
        return order("prim");
    }

    public Node second() {
        return order("second");
    }

    public Node swap() {
        return order("swap");
    }

    // --- what can be seen ---

    /** The value of a resource of the module, such as `state.local`. */
    public String resource(String name) {
        return look("get", "-r", name).strip();
    }

    /** The output of a query about the module; empty if it fails. Cheap enough for polling. */
    public String look(String... words) {
        var line = new ArrayList<>(List.of(words));
        line.addAll(List.of("-m", module));
        return questions.ask(line);
    }

    /** The state of the module as `<STATE> <Substate>`; empty when nobody answers. */
    public String state() {
        return host.isOn() ? resource("state.local") : "";
    }

    /** Waits until the module has this state. */
    public Node becomes(String state) {
        awaitThat(name() + " is " + state, TRANSITION, () -> state().equals(state));
        return this;
    }

    /** Sets a mark: later questions about logs are about lines written from now on. */
    public Node mark() {
        mark = ModuleLog.mark();
        return this;
    }

    /**
     * Waits until these messages are in the normal log after the mark, in this order. A message is
     * compared as a whole; {@code <...>} stands for a part that varies.
     */
    public Node logged(String... messages) {
        return tells("log", this::normalLog, messages);
    }

    /** As {@link #logged}, for messages that only the verbose log has. */
    public Node loggedVerbosely(String... messages) {
        for (String message : messages) {
            if (ModuleLog.tells(normalLog(), List.of(message))) {
                throw new AssertionError(name() + " has in the normal log: " + message);
            }
        }
        return tells("verbose log", this::log, messages);
    }

    private Node tells(String what, Supplier<List<String>> log, String... messages) {
        for (int count = 1; count <= messages.length; count++) {
            List<String> first = List.of(messages).subList(0, count);
            String condition = what + " of " + name() + " has in this order: " + first;
            awaitThat(condition, MESSAGE, () -> ModuleLog.tells(log.get(), first));
        }
        return this;
    }

    /** Fails when the module's log has such a message after the mark, even a verbose one. */
    public Node neverLogged(String message) {
        if (ModuleLog.tells(log(), List.of(message))) {
            throw new AssertionError(name() + " logged: " + message + "\n" + describe());
        }
        return this;
    }

    /**
     * The first message of the normal log after the mark that matches the pattern; there must be
     * one.
     */
    public String message(String pattern) {
        return logged(pattern).normalLog().stream()
                .filter(line -> ModuleLog.says(line, pattern))
                .map(ModuleLog::message)
                .findFirst()
                .orElseThrow();
    }

    /** The messages of the normal log after the mark that match the pattern, oldest first. */
    public List<String> messages(String pattern) {
        return normalLog().stream()
                .filter(line -> ModuleLog.says(line, pattern))
                .map(ModuleLog::message)
                .toList();
    }

    /** When messages that match the pattern were logged after the mark, verbose ones included. */
    public List<LocalDateTime> times(String pattern) {
        return log().stream()
                .filter(line -> ModuleLog.says(line, pattern))
                .map(ModuleLog::date)
                .toList();
    }

    private List<String> normalLog() {
        return ModuleLog.since(mark, look("log", "-s", "100000"));
    }

    /** The lines of the module's log after the mark, verbose ones included. */
    public List<String> log() {
        return ModuleLog.since(mark, look("log", "-s", "100000", "-A"));
    }

    /** State, log, and the output of processes that have no log, for the report of a failure. */
    public String describe() {
        if (!host.isOn()) {
            return "--- " + name() + " is off\n";
        }
        String said = sh("tail -n 20 safeadmin.out var/modules/*/process.out").out();
        return "--- %s: %s%n%s%n%s%n".formatted(name(), state(), String.join("\n", log()), said);
    }

    /** State and last lines of the normal log, for a report that must be short. */
    public String recently() {
        if (!host.isOn()) {
            return name() + " is off\n";
        }
        List<String> lines = ModuleLog.since("", look("log", "-s", "" + RECENT));
        return lines.stream()
                .map(ModuleLog::shortly)
                .collect(Collectors.joining("", name() + " is " + state() + "\n", ""));
    }

    private void awaitThat(
            String condition, Duration deadline, java.util.function.BooleanSupplier holds) {
        Await.until(condition, deadline, holds, progress);
    }
}
