package safekit.node.admin.link;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import safekit.api.CommandFailed;
import safekit.core.delivery.Held;
import safekit.core.farm.MemberTable;
import safekit.core.local.LocalMessage.Output;
import safekit.core.local.LocalMessage.Request;
import safekit.node.admin.command.DeliveryVerbs;
import safekit.node.admin.install.Delivery;
import safekit.node.admin.install.Editions;
import safekit.node.admin.install.UsedVariables;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.cluster.ClusterMembers;
import safekit.node.home.Home;
import safekit.node.local.Answer;

/**
 * Gives this node the configurations of modules that the others got while it was off or cut off,
 * and ends those that were interrupted. A module does not start before this was tried. Thread-safe.
 */
public final class MissedConfigurations {
    private static final System.Logger LOG = System.getLogger(MissedConfigurations.class.getName());
    private static final String USER = "root";

    /**
     * How long a start waits to hear the other nodes. Where they speak seldom, it does not wait
     * until all were heard.
     */
    private static final long TO_HEAR_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** So long a start waits for a configuration that is being given out. */
    private static final long TO_END_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** How long a start then waits at most for this node to fetch what it missed. */
    private static final long BEFORE_START_SECONDS = 30;

    /**
     * How long a session with another node may last. That node may be there and yet not answer, for
     * example because its disk hangs.
     */
    private static final long TO_ANSWER_SECONDS = 60;

    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** After this node has refused a configuration, that is tried again so much later. */
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final Home home;
    private final ClusterCommands cluster;
    private final ClusterMembers members;
    private final DeliveryVerbs deliveries;
    private final Editions editions;
    private final Answer.Handler here;

    /** The editions that are not for this node, by module. */
    private final Map<String, Set<Long>> foreign = new HashMap<>();

    /** What was told of each module, so that the log tells each reason only once. */
    private final Map<String, String> told = new ConcurrentHashMap<>();

    /** When this node refused what it missed, by module. The next start does not wait for that. */
    private final Map<String, Long> refusedAt = new HashMap<>();

    private final ScheduledExecutorService later =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("missed configurations").daemon().factory());

    /** Whether a look at all modules waits for its turn. */
    private final AtomicBoolean due = new AtomicBoolean();

    /**
     * @param here carries out commands on this node
     */
    public MissedConfigurations(
            Home home,
            ClusterCommands cluster,
            ClusterMembers members,
            DeliveryVerbs deliveries,
            Answer.Handler here) {
        this.home = home;
        this.cluster = cluster;
        this.members = members;
        this.deliveries = deliveries;
        this.editions = deliveries.editions();
        this.here = here;
    }

    /** Called when other nodes tell something new. Keeps nobody waiting. */
    public void heard() {
        lookIn(0);
    }

    private void lookIn(long nanos) {
        if (due.compareAndSet(false, true)) {
            Future<?> _ = later.schedule(this::all, nanos, TimeUnit.NANOSECONDS);
        }
    }

    /**
     * Called before a module starts. Waits until the other nodes were heard, as far as they are
     * there, and gets what this node missed. When that fails the module starts as it is, because a
     * service counts more than its newest configuration; the log says so.
     */
    public void beforeStart(String module) {
        long begin = System.nanoTime();
        while (!members.isSettled() && System.nanoTime() - begin < TO_HEAR_NANOS) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        // A module that runs could not go back to the former configuration.
        while (deliveries.goesOn(module) && System.nanoTime() - begin < TO_END_NANOS) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        Future<?> done =
                later.submit(
                        () -> {
                            refusedAt.remove(module);
                            told.remove(module);
                            if (!one(module) && !told.containsKey(module)) {
                                boolean _ =
                                        one(module); // A newer one may follow what was interrupted.
                            }
                            endOrphan(module);
                        });
        try {
            done.get(BEFORE_START_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException late) {
            tell(module, "it starts before it is known what this node missed: " + late);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Ends a delivery of which nobody who is there knows the outcome, because the module starts.
     * The former configuration comes back: if all others got the new one, this node has then merely
     * missed it. A module that had none before keeps the new one, and the others get it from here.
     */
    private void endOrphan(String module) {
        try {
            String seen = deliveries.stage(module);
            Editions.Offer offer = editions.offer(module);
            if (offer != null && deliveries.isOrphan(module, offer)) {
                boolean first = offer.before().isEmpty() && editions.isApplied(module, offer);
                settle(module, seen, first ? "keep=on" : "keep=off");
            }
        } catch (IOException | CommandFailed e) {
            tell(module, String.valueOf(e.getMessage()));
        }
    }

    private void all() {
        due.set(false);
        var names = new TreeSet<String>();
        members.others().forEach(table -> names.addAll(table.editions().keySet()));
        try {
            names.addAll(editions.offered());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "what was offered cannot be read: {0}", e);
        }
        boolean open = false;
        for (String module : names) {
            open |= !one(module);
        }
        if (open) {
            lookIn(AGAIN_NANOS);
        }
    }

    /**
     * Takes the next step to bring one module's configuration up to date. Returns whether nothing
     * is left to do, as far as that is known.
     */
    private boolean one(String module) {
        Long refused = refusedAt.get(module);
        if (refused != null && System.nanoTime() - refused < PAUSE_NANOS) {
            return false;
        }
        try {
            Cluster now = cluster.current();
            return now == null
                    || now.key().bytes() == null
                    || catchUp(module, new NodeSession.Opener(home, now, here, USER));
        } catch (IOException | CommandFailed e) {
            tell(module, String.valueOf(e.getMessage()));
            return false;
        }
    }

    private void tell(String module, String what) {
        if (!what.equals(told.put(module, what))) {
            LOG.log(System.Logger.Level.WARNING, "module {0}: {1}", module, what);
        }
    }

    private boolean catchUp(String module, NodeSession.Opener sessions)
            throws IOException, CommandFailed {
        var others = new HashMap<String, Long>();
        for (MemberTable table : members.others()) {
            long number = table.editions().getOrDefault(module, 0L);
            boolean mine = !foreign.getOrDefault(module, Set.of()).contains(number);
            others.put(table.confinfo().node(), mine ? number : 0);
        }
        String seen = deliveries.stage(module);
        String begun = deliveries.giver(module);
        Held held = editions.held(module);
        String giver = begun == null ? held.giver() : begun;
        if (begun != null && begun.isEmpty()) {
            return true; // This node gives it out just now.
        }
        if (begun != null
                && !others.containsKey(giver)
                && (!members.isSettled() || deliveries.goesOn(module))) {
            return false; // That node is at work, and its table has not come yet.
        }
        if (others.containsKey(giver)) {
            long decided = outcome(module, giver, sessions);
            if (decided < 0) {
                return false; // The other node does.
            }
            others.put(giver, decided);
            if (held.offered() == 0) {
                settle(module, seen, "keep=off"); // It ended before the files came.
            }
        }
        switch (held.next(others)) {
            case Held.Move.Stay _ -> {
                return true;
            }
            case Held.Move.Keep _ -> settle(module, seen, "keep=on");
            case Held.Move.Undo _ -> settle(module, seen, "keep=off");
            case Held.Move.Fetch fetch -> fetch(module, fetch.from(), sessions);
        }
        return false; // There may be a newer one.
    }

    /** Ends the connection when the other node takes too long. */
    private static NodeSession limited(NodeSession session) {
        CompletableFuture.delayedExecutor(TO_ANSWER_SECONDS, TimeUnit.SECONDS)
                .execute(
                        () -> {
                            try {
                                session.close();
                            } catch (IOException e) {
                                LOG.log(System.Logger.Level.DEBUG, "closing: {0}", e.getMessage());
                            }
                        });
        return session;
    }

    /**
     * Asks the node that gave the configuration which edition it has; -1 while its delivery goes
     * on.
     */
    private static long outcome(String module, String giver, NodeSession.Opener sessions)
            throws IOException, CommandFailed {
        var said = new Said();
        try (NodeSession session = limited(sessions.open(giver))) {
            int code = session.ask(Request.of(USER, "delivery outcome", "module=" + module), said);
            String number = said.toString().strip();
            if (code == DeliveryVerbs.GOES_ON) {
                return -1;
            }
            if (code != 0 || !number.matches("[0-9]{1,18}")) {
                throw new CommandFailed("%s says: %s".formatted(giver, number));
            }
            return Long.parseLong(number);
        }
    }

    /** Collects what a command says. */
    private static final class Said implements Consumer<Output> {
        private final ByteArrayOutputStream text = new ByteArrayOutputStream();

        @Override
        public void accept(Output output) {
            text.writeBytes(output.bytes());
        }

        @Override
        public String toString() {
            return text.toString(StandardCharsets.UTF_8);
        }
    }

    private void settle(String module, String seen, String keep) throws IOException, CommandFailed {
        var said = new Said();
        try (NodeSession session = NodeSession.here(here, USER)) {
            String text = "text=-E %s, which was interrupted".formatted(module);
            var request =
                    Request.of(
                            USER,
                            "delivery settle",
                            "module=" + module,
                            "stage=" + seen,
                            keep,
                            text);
            if (session.ask(request, said) != 0) {
                refusedAt.put(module, System.nanoTime());
                throw new CommandFailed("the interrupted -E does not end: " + said);
            }
        }
    }

    private void fetch(String module, String from, NodeSession.Opener sessions)
            throws IOException, CommandFailed {
        Editions.Stored missed = copy(module, from, sessions);
        try {
            if (missed.nodes().contains(sessions.ownNode())) {
                apply(module, from, missed, sessions.ownNode());
            } else {
                foreign.computeIfAbsent(module, _ -> new HashSet<>()).add(missed.number());
            }
        } finally {
            Files.deleteIfExists(missed.content().archive());
        }
    }

    private void apply(String module, String from, Editions.Stored missed, String self)
            throws IOException, CommandFailed {
        LOG.log(
                System.Logger.Level.INFO,
                "module {0}: gets the configuration that {1} has since this node was away",
                module,
                from);
        var said = new Said();
        String text = "text=-E %s, missed, from %s".formatted(module, from);
        var request = new Request(USER, "/", missed.variables().values(), List.of("-E", text));
        var steps = new DeliverySteps(request, module, said);
        try (NodeSession session = NodeSession.here(here, USER)) {
            var to = new DeliverySteps.To(self, session);
            if (steps.begin(to, Map.of("giver", from, "missed", "on")) < 0) {
                throw new CommandFailed(said.toString());
            }
            boolean done =
                    steps.bring(to, missed.content())
                            && steps.tell(
                                    to,
                                    "delivery check",
                                    DeliverySteps.offer(
                                            missed.number(),
                                            from,
                                            missed.nodes(),
                                            missed.content()))
                            && steps.tell(to, "delivery apply", Map.of());
            boolean ended = done ? steps.tell(to, "delivery end", Map.of()) : steps.undo(to);
            if (!done || !ended) {
                refusedAt.put(module, System.nanoTime());
                throw new CommandFailed(
                        "it does not get the configuration that %s has: %s".formatted(from, said));
            }
        }
        told.remove(module);
    }

    /** Gets the edition of another node. Its archive is deleted by the caller. */
    private Editions.Stored copy(String module, String from, NodeSession.Opener sessions)
            throws IOException, CommandFailed {
        Path directory = Files.createDirectories(home.var().resolve("deliveries"));
        Path said = Files.createTempFile(directory, module, ".said");
        Path archive = Files.createTempFile(directory, module, ".missed");
        try (NodeSession session = limited(sessions.open(from))) {
            int code;
            try (OutputStream out = Files.newOutputStream(said)) {
                code =
                        session.ask(
                                Request.of(USER, "delivery copy", "module=" + module),
                                output -> write(out, output));
            }
            try (BufferedReader lines = Files.newBufferedReader(said)) {
                String number = line(lines);
                if (code != 0) {
                    throw new CommandFailed("%s says: %s".formatted(from, number));
                }
                List<String> nodes = List.of(line(lines).split(",", -1));
                int id = Integer.parseInt(line(lines));
                String key = line(lines);
                UsedVariables variables = UsedVariables.parse(line(lines));
                try (OutputStream out = Files.newOutputStream(archive)) {
                    for (String each = lines.readLine(); each != null; each = lines.readLine()) {
                        out.write(Base64.getDecoder().decode(each));
                    }
                }
                return new Editions.Stored(
                        Long.parseLong(number),
                        nodes,
                        variables,
                        new Delivery.Content(id, archive, key, false));
            }
        } finally {
            Files.delete(said);
        }
    }

    private static String line(BufferedReader lines) throws IOException {
        String line = lines.readLine();
        if (line == null) {
            throw new IOException("the answer ends too early");
        }
        return line;
    }

    private static void write(OutputStream out, Output output) {
        try {
            out.write(output.bytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
