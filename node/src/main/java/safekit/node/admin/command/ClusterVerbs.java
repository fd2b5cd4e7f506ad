package safekit.node.admin.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.farm.MemberTable;
import safekit.core.local.LocalMessage.Request;
import safekit.core.mirror.Command;
import safekit.core.mirror.Order;
import safekit.node.admin.install.Modules;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.admin.table.KnownNodes;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.disk.DurableFile;
import safekit.node.home.Home;
import safekit.node.local.Answer;
import safekit.node.order.OrderWords;

/** The commands {@code safekit cluster ...}. */
public final class ClusterVerbs {
    /** The exit code of {@code cluster take} on a node that has got a third cluster meanwhile. */
    public static final int SUPERSEDED = 2;

    private static final String STOP_MODULES = "stopmodules";

    private final Home home;
    private final ClusterCommands cluster;
    private final Modules modules;
    private final Supervisor supervisor;
    private final KnownNodes nodes;
    private final AtomicReference<@Nullable Reservation> reserved = new AtomicReference<>();

    /** Reserves this node for the administrator who is giving all nodes another cluster.xml. */
    private record Reservation(String delivery, String author, long since) {
        /**
         * Whether the reservation still holds. It expires, so that a node that died meanwhile does
         * not hold up others for ever.
         */
        boolean isValid() {
            return System.nanoTime() - since < TimeUnit.MINUTES.toNanos(2);
        }
    }

    public ClusterVerbs(
            Home home,
            ClusterCommands cluster,
            Modules modules,
            Supervisor supervisor,
            KnownNodes nodes) {
        this.home = home;
        this.cluster = cluster;
        this.modules = modules;
        this.supervisor = supervisor;
        this.nodes = nodes;
    }

    public void register(Commands commands) {
        commands.modify("cluster config", this::config);
        commands.modify("cluster deconfig", this::deconfig);
        commands.modify("cluster genkey", (call, answer) -> cluster.key(true, answer));
        commands.modify("cluster delkey", (call, answer) -> cluster.key(false, answer));
        commands.modifyWithCode("cluster take", this::receive);
        commands.look("cluster mayleave", this::mayLeave);
        commands.look("cluster confcheck", this::confcheck);
        commands.look("cluster confinfo", this::confinfo);
        commands.look("cluster state", this::state);
    }

    /**
     * Applies the cluster that another node sends, as {@code cluster config FILE.zip} does. With
     * {@code check} it only fails when that would fail, and reserves the cluster until it is
     * applied or {@code release} comes.
     */
    private int receive(Invocation call, Answer answer) throws IOException, CommandFailed {
        String delivery = call.required("delivery");
        if (call.has("release")) {
            reserved.updateAndGet(
                    now -> now != null && now.delivery().equals(delivery) ? null : now);
            return 0;
        }
        // Only a delivery that goes on after an interruption says what it replaces.
        if (call.option("before") != null && !signature().equals(call.text("before"))) {
            return signature().equals(call.text("after")) ? 0 : SUPERSEDED;
        }
        reserve(delivery, call.author());
        Path zip = Files.createTempFile(home.cluster(), "delivered", ".zip");
        try {
            DurableFile.writePrivately(zip, decoded(call));
            if (call.has("check")) {
                ClusterEffects effects = effects();
                cluster.check(
                        zip,
                        call.text("lock"),
                        (next, ownNode) -> refuseStops(call, effects.tell(next, ownNode, answer)),
                        answer);
            } else {
                apply(call, zip, answer);
                reserved.set(null);
            }
            return 0;
        } finally {
            Files.deleteIfExists(zip);
        }
    }

    private String signature() throws CommandFailed {
        Cluster waiting = cluster.waiting();
        return (waiting == null ? cluster.required() : waiting).signature();
    }

    /** Lets nobody else change the cluster for now. Fails when somebody else does. */
    private void reserve(String delivery, String author) throws CommandFailed {
        var mine = new Reservation(delivery, author, System.nanoTime());
        Reservation holder =
                reserved.updateAndGet(
                        now ->
                                now == null || now.delivery().equals(delivery) || !now.isValid()
                                        ? mine
                                        : now);
        if (holder != null && !holder.delivery().equals(delivery)) {
            throw new CommandFailed(
                    "%s gives the nodes another cluster.xml just now: try again when that has ended"
                            .formatted(holder.author()));
        }
    }

    /** The bytes that another node sends with a command. */
    static byte[] decoded(Invocation call) throws CommandFailed {
        try {
            return Base64.getDecoder().decode(call.required("data"));
        } catch (IllegalArgumentException e) {
            throw new CommandFailed("the data of the delivery is damaged: " + e.getMessage());
        }
    }

    private static void refuseStops(Invocation call, Map<String, String> stopped)
            throws CommandFailed {
        if (!stopped.isEmpty() && !call.has(STOP_MODULES)) {
            throw new CommandFailed(
                    "it would stop %s: nothing is changed; %s applies it all the same"
                            .formatted(String.join(", ", stopped.keySet()), allTheSame(call)));
        }
    }

    private void config(Invocation call, Answer answer) throws IOException, CommandFailed {
        reserve("", call.author());
        try {
            apply(call, call.file("file"), answer);
        } finally {
            reserved.set(null);
        }
    }

    private void apply(Invocation call, @Nullable Path file, Answer answer)
            throws IOException, CommandFailed {
        ClusterEffects effects = effects();
        var stopped = new TreeMap<String, String>();
        cluster.config(
                file,
                call.text("lock"),
                (next, ownNode) -> {
                    stopped.putAll(effects.tell(next, ownNode, answer));
                    refuseStops(call, stopped);
                },
                answer);
        supervisor.clusterChanged(true);
        for (Map.Entry<String, String> each : stopped.entrySet()) {
            stop(each.getKey(), "the cluster does not fit the module any more: " + each.getValue());
        }
        for (String module : effects.running()) {
            if (!stopped.containsKey(module)) {
                move(module, answer);
            }
        }
        supervisor.settings().sight().changed();
    }

    private ClusterEffects effects() {
        return new ClusterEffects(home, modules, supervisor.running(), cluster.current());
    }

    private static String allTheSame(Invocation call) {
        if (call.verb().equals("cluster take")) {
            return "safekit -H NODES -G --stop-modules";
        }
        String file = call.text("file");
        String lock = call.text("lock");
        return "safekit cluster config%s%s --stop-modules"
                .formatted(lock.isEmpty() ? "" : " " + lock, file.isEmpty() ? "" : " " + file);
    }

    /**
     * Tells a running module that there is another cluster, and prints whether it moves into it.
     */
    private void move(String module, Answer answer) {
        Request question = Request.of("safeadmin", "cluster");
        var reason = new StringBuilder();
        int code;
        try {
            code =
                    supervisor
                            .questions()
                            .ask(module, question, output -> reason.append(output.text()));
        } catch (IOException notYet) {
            code = 0; // The module is told again with each pulse.
        }
        if (code != 0) {
            // The cluster is applied, so the module's refusal is no failure of this command.
            String why = reason.toString().replaceFirst("^Error: ", "").strip();
            answer.error(
                    "Warning: the module %s cannot use this cluster yet: %s"
                            .formatted(module, why));
        }
        String what =
                code == 0
                        ? "uses this cluster as soon as all its running nodes have it"
                        : "goes on in the cluster before this one";
        answer.line("The module %s %s".formatted(module, what));
    }

    private void stop(String module, String why) throws IOException {
        supervisor.questions().awaitProcess(module);
        if (!supervisor.runs(module)) {
            return;
        }
        Request order = OrderWords.request(Order.by("safeadmin", Command.stop));
        supervisor.questions().ask(module, Request.of("safeadmin", "printe", why), output -> {});
        supervisor.questions().ask(module, order, output -> {});
    }

    /**
     * Fails when this node cannot leave the cluster. It leaves after the others have checked their
     * cluster.xml. This is no option of {@code cluster deconfig}, because a node of a version
     * without it would ignore the option and leave at once.
     */
    private void mayLeave(Invocation call, Answer answer) throws CommandFailed {
        List<String> running = supervisor.running();
        if (!running.isEmpty() && !call.has(STOP_MODULES)) {
            throw new CommandFailed(
                    "it would stop %s: safekit -H NODES -G --stop-modules does so"
                            .formatted(String.join(", ", running)));
        }
    }

    private void deconfig(Invocation call, Answer answer) throws IOException, CommandFailed {
        List<String> running = supervisor.running();
        if (!running.isEmpty()) {
            throw new CommandFailed(
                    "modules are running: %s; stop them first with safekit shutdown"
                            .formatted(String.join(", ", running)));
        }
        cluster.deconfig();
        supervisor.clusterChanged(false);
    }

    private void confcheck(Invocation call, Answer answer) throws IOException, CommandFailed {
        Path file = call.file("file");
        if (file == null) {
            throw new CommandFailed("cluster confcheck needs a file");
        }
        ClusterEffects effects = effects();
        cluster.confcheck(
                file,
                (next, ownNode) -> {
                    if (!effects.tell(next, ownNode, answer).isEmpty()) {
                        answer.error("safekit cluster config refuses this while they run");
                    }
                },
                answer);
    }

    private void confinfo(Invocation call, Answer answer) throws IOException, CommandFailed {
        List<MemberTable.Confinfo> lines = new ArrayList<>();
        for (MemberTable table : nodes.tables()) {
            lines.add(table.confinfo());
        }
        ClusterCommands.table(lines).forEach(answer::line);
        tellSilent(answer);
    }

    private void tellSilent(Answer answer) {
        nodes.silent()
                .forEach((node, why) -> answer.error("%s is not listed: %s".formatted(node, why)));
    }

    private void state(Invocation call, Answer answer) throws IOException, CommandFailed {
        String format = "%-15s %-15s %-6s %5s %-19s %s";
        answer.line(format.formatted("Node", "Module", "Mode", "Id", "Date", "Signature"));
        for (MemberTable table : nodes.tables()) {
            for (MemberTable.Module module : table.modules()) {
                answer.line(
                        format.formatted(
                                table.confinfo().node(),
                                module.name(),
                                module.mode().word(),
                                module.id(),
                                ClusterCommands.date(module.date()),
                                module.signature()));
            }
        }
        tellSilent(answer);
        nodes.differences().forEach(each -> answer.error(each.text()));
    }
}
