package safekit.lab.administrator;

import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import safekit.lab.host.Await;
import safekit.lab.host.Lan;
import safekit.lab.notes.AcknowledgedNote;
import safekit.lab.notes.NotesClient;
import safekit.lab.notes.NotesOracle;
import safekit.lab.observe.Watch;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;

/**
 * Runs one day of an administrator while a client writes notes, and checks that: two nodes never
 * serve at once but for {@link Isolation}; the service never stands still for longer than the
 * timeouts explain while a node with complete data is to run; acts that need no interruption cause
 * none; no acknowledged note is lost; no closed file is lost without a fault; a primary can write;
 * the data never counts as unrelated; and once everything is repaired and started, the nodes are a
 * pair again.
 */
final class Trial {
    /**
     * The time that two nodes need to notice each other, with the time that the watch needs to see
     * that.
     */
    private static final Duration HEARING = Duration.ofSeconds(1);

    private static final Duration STABLE = Duration.ofSeconds(1);

    /** How often the client writes and the watch looks. Many days run side by side. */
    private static final Duration PACE = Duration.ofMillis(200);

    /** What a node logs when it takes the data of its peer for that of a stranger. */
    private static final String UNRELATED = "Automatic synchronization cannot be applied<why>";

    private final Pair pair;
    private final Desk desk;
    private final Situation situation;
    private final Administrator administrator;
    private final Data data;
    private final Writers writers = new Writers();
    private final Backups backups;
    private final Storage storage;
    private final ReplicaActs replica;
    private final Isolation isolation = new Isolation();
    private final List<String> diary = new ArrayList<>();
    private final Duration timeout;
    private final Duration takeover;
    private long disturbed = System.nanoTime();
    private final List<Separation> separations = new ArrayList<>();

    /** Since when nothing has connected the nodes; -1 while they are a pair. */
    private long apartSince = -1;

    /** Whether a fault may still cost files that were not synced, because its effect is pending. */
    private boolean faultPending;

    /** Whether no act has followed the last look, and that look saw a pair with equal keys. */
    private boolean intact;

    /** From when nothing connected the nodes until they were a pair again; System.nanoTime. */
    private record Separation(long from, long until) {
        boolean covers(AcknowledgedNote note) {
            return from <= note.answeredNanos() && note.sentNanos() <= until;
        }
    }

    Trial(Pair pair, Desk desk, NotesModule module) {
        this.pair = pair;
        this.desk = desk;
        this.situation =
                new Situation(
                        pair.lab().lans().stream().map(Lan::name).collect(Collectors.toSet()));
        this.data = new Data(pair, !module.image().isEmpty());
        this.backups = new Backups(data, writers);
        this.storage = new Storage(pair, situation, data, writers, backups);
        this.administrator = new Administrator(pair, desk, situation, storage);
        this.replica = new ReplicaActs(pair, situation, data, backups);
        this.timeout = module.timeout();
        // A silent node is noticed and asked once more; then the application must start.
        this.takeover = timeout.multipliedBy(4).plus(Duration.ofSeconds(20));
    }

    /** What was done and answered, one line for each act. */
    List<String> diary() {
        return diary;
    }

    /** Carries out these acts on a pair; an {@link AssertionError} says what went wrong. */
    void run(List<Act> acts) {
        if (pair.hasThird()) {
            replica.awaitNewPoint();
        }
        try (var client = pair.client(PACE);
                var watch = pair.watch(PACE)) {
            client.awaitProgress(takeover);
            look(watch);
            for (Act act : acts) {
                does(act, client, watch);
            }
            diary.add("everything is repaired and started");
            storage.restoreLinks();
            administrator.finishes();
            writers.stop();
            note(watch);
            becomesPair();
            pair.nodes().forEach(node -> node.neverLogged(UNRELATED));
            look(watch);
            client.awaitProgress(takeover);
            client.stop();
            nothingIsLost(client.acknowledged());
            note(watch);
        }
        data.becomesEqual();
        if (pair.hasThird()) {
            replica.checkEqualsPrimary();
        }
        data.clear();
    }

    /**
     * Waits until the nodes are a pair, or follows the advice of {@code safekit status} until they
     * are.
     */
    private void becomesPair() {
        long end = System.nanoTime() + takeover.multipliedBy(2).toNanos();
        while (!isPair(states()) && System.nanoTime() < end) {
            Administrator.waits(STABLE);
        }
        if (!isPair(states())) {
            diary.add("   " + states() + ", so the advice is followed");
            diary.addAll(Advice.follow(pair.nodes()));
            Await.until("the nodes are a pair", takeover.multipliedBy(2), () -> isPair(states()));
        }
    }

    private static boolean isPair(List<String> states) {
        return states.contains("PRIM Ready") && states.contains("SECOND Ready");
    }

    /** The time as the logs of the nodes have it. */
    private static LocalTime timeOfDay() {
        return LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS);
    }

    private static void holds(boolean condition, String otherwise) {
        if (!condition) {
            throw new AssertionError(otherwise);
        }
    }

    private void does(Act act, NotesClient client, Watch watch) {
        boolean isAboutReplica = act.kind().isAboutReplica();
        if (isAboutReplica && act.kind().disturbs() && !intact) {
            look(watch);
        }
        if (act.kind().isPlannedStop()) {
            data.primary(act.node()).ifPresent(node -> writers.writeFew(node, act));
        }
        long start = System.nanoTime();
        int server = situation.server();
        if (administrator.separatesMeanwhile(act)) {
            separated();
        }
        boolean mustSucceed =
                intact
                        && (isAboutReplica
                                || act.kind() == Act.Kind.BACKUP
                                || act.kind() == Act.Kind.RESTORE);
        intact = false;
        boolean hasCache = hasCache(act.node());
        String answer = isAboutReplica ? replica.does(act, mustSucceed) : administrator.does(act);
        if (hasCache) {
            excuseFiles(act);
        }
        if (act.kind().disturbs()) {
            disturbed = System.nanoTime();
        }
        long took = (System.nanoTime() - start) / 1_000_000;
        diary.add("%s -> %s (%d ms, until %s)".formatted(act, answer, took, timeOfDay()));
        holds(
                !mustSucceed || answer.endsWith(Administrator.DONE),
                "failed on an intact pair: " + act);
        holds(!isAboutReplica || !answer.contains("internal error"), "internal error: " + act);
        note(watch);
        switch (act.then()) {
            case GOES_ON -> {}
            case WAITS -> Administrator.waits(timeout.multipliedBy(act.choice()).dividedBy(1_000));
            case LOOKS -> {
                look(watch);
                if (!act.kind().disturbs() && server >= 0 && !storage.wasSlowSince(start)) {
                    wentOn(server, start, act, client, watch);
                }
            }
        }
        note(watch);
    }

    /** A node that is off, or that has finished a planned stop, has everything on its disk. */
    private boolean hasCache(int node) {
        return situation.isOn(node)
                && (situation.isStarted(node)
                        || !pair.nodes().get(node).state().equals("STOP NotReady"));
    }

    /**
     * A power-off empties the cache. An image also loses its cache when its disk hangs or is full.
     */
    private void excuseFiles(Act act) {
        switch (act.kind()) {
            case POWER_OFF -> writers.excuse();
            case FREEZE_DISK, FILL_DISK -> faultPending |= data.isImage();
            default -> {}
        }
    }

    /**
     * Checks that the node that served before an ordinary change serves after it, without a break.
     */
    private void wentOn(int server, long start, Act act, NotesClient client, Watch watch) {
        String name = pair.nodes().get(server).name();
        long since = System.nanoTime();
        Duration most = timeout.multipliedBy(3);
        Await.until(
                name + " serves after " + act,
                most,
                () -> watch.serversSince(since).contains(name));
        Duration outage = client.longestOutageSince(start);
        // A node that hears nobody may have drawn the client to itself, and may have stopped since.
        holds(
                isolation.lastedBeyond(start - most.toNanos()) || outage.compareTo(most) < 0,
                "no answer for %d ms after %s".formatted(outage.toMillis(), act));
    }

    /**
     * Waits until somebody serves, if somebody must, and then until the states no longer change.
     * What a disturbance does shows after the timeout of the heartbeats at the latest.
     */
    private void look(Watch watch) {
        long since = System.nanoTime();
        if (situation.mustServe()) {
            Await.until(
                    "somebody serves",
                    takeover,
                    () ->
                            !watch.serversSince(since).isEmpty()
                                    || (situation.server() < 0 && startedOnesWaitForKeys()));
        }
        long end = System.nanoTime() + takeover.toNanos();
        List<String> states = states();
        for (boolean stable = false; !stable && System.nanoTime() < end; ) {
            Administrator.waits(STABLE);
            List<String> now = states();
            boolean busy = now.stream().anyMatch(state -> state.endsWith("Transient"));
            boolean shown = System.nanoTime() - disturbed > timeout.plus(HEARING).toNanos();
            boolean last =
                    isPair(now)
                            || !situation.canPair()
                            || pair.nodes().stream().anyMatch(this::waitsForKeys);
            stable = now.equals(states) && !busy && shown && last && data.refusal(now).isEmpty();
            states = now;
        }
        diary.add("   " + states);
        checkFiles(states);
        if (isPair(states)) {
            together();
        }
        situation.seen(states);
        if (storage.wasSlowSince(since)) {
            situation.interrupts();
        } else {
            intact = isPair(states) && !keysDiffer() && situation.connecting().size() == 2;
        }
        note(watch);
    }

    /** Checks that the primary can write, and that it has every file that was closed. */
    private void checkFiles(List<String> states) {
        boolean excused = faultPending || apartSince >= 0;
        if (excused) {
            writers.excuse();
        }
        faultPending = false;
        var wrong = new ArrayList<String>();
        data.refusal(states).ifPresent(wrong::add);
        for (Node node : excused ? List.<Node>of() : data.serving(states)) {
            List<String> lost = writers.missingFrom(() -> Data.files(node, node.replicated()));
            if (!lost.isEmpty()) {
                wrong.add(
                        "%s has lost %d closed files: %s"
                                .formatted(
                                        node.name(),
                                        lost.size(),
                                        lost.subList(0, Math.min(lost.size(), 10))));
            }
            diary.add("   %d closed files checked on %s".formatted(writers.count(), node.name()));
        }
        // A node that has given up its role meanwhile need not show the files.
        holds(wrong.isEmpty() || !states().equals(states), String.join("; ", wrong));
    }

    private boolean startedOnesWaitForKeys() {
        return IntStream.range(0, 2)
                .filter(situation::isStarted)
                .mapToObj(pair.nodes()::get)
                .allMatch(this::waitsForKeys);
    }

    /**
     * Whether the administrator has left the nodes with different keys, and this one says that it
     * waits for that reason. It must not begin to serve then: it cannot know whether its peer does.
     */
    private boolean waitsForKeys(Node node) {
        if (!keysDiffer() || !node.state().equals("WAIT NotReady")) {
            return false;
        }
        List<String> rules = node.messages("Action wait from failover rule <rule>");
        return !rules.isEmpty() && rules.getLast().endsWith(" peer_refused");
    }

    private boolean keysDiffer() {
        return situation.isOn(0) && situation.isOn(1) && desk.keysDiffer();
    }

    private List<String> states() {
        return pair.nodes().stream().map(Node::state).toList();
    }

    /**
     * Records when the nodes were isolated and which of them served then; checks that no two served
     * otherwise.
     */
    private void note(Watch watch) {
        if (situation.isConnected()) {
            isolation.connected(System.nanoTime());
        } else {
            separated();
        }
        List<Watch.Served> served = watch.intervals();
        if (apartSince >= 0 && Isolation.isSplit(served, apartSince)) {
            situation.splits();
        }
        Duration overlap = isolation.longestOverlap(served, HEARING.plus(timeout));
        holds(
                overlap.compareTo(HEARING) <= 0,
                "two servers for " + overlap.toMillis() + " ms: " + served);
    }

    private void separated() {
        long now = System.nanoTime();
        isolation.apart(now);
        if (apartSince < 0) {
            apartSince = now;
        }
    }

    /** Called when the nodes are a pair again, so that both hold the same data. */
    private void together() {
        if (apartSince >= 0) {
            separations.add(new Separation(apartSince, System.nanoTime()));
        }
        apartSince = -1;
    }

    /**
     * Checks that the service has each acknowledged note. Only after nothing connected the nodes
     * may both have gone on, at once or by turns: the notes of the loser must be in its quarantine
     * then. The notes that a restore has taken back must be in the data that it has kept.
     */
    private void nothingIsLost(List<AcknowledgedNote> acknowledged) {
        // On a full disk, a note can follow a part of the previous one without a line break.
        String served = pair.notes().replace("client", "\nclient");
        List<AcknowledgedNote> undisputed =
                acknowledged.stream()
                        .filter(note -> separations.stream().noneMatch(one -> one.covers(note)))
                        .filter(note -> !backups.tookBack(note))
                        .toList();
        NotesOracle.Verdict verdict = NotesOracle.verify(undisputed, served);
        holds(verdict.lost().isEmpty(), verdict.toString());

        String setAside = data.emptyQuarantines() + backups.keptNotes();
        List<String> nowhere =
                NotesOracle.verify(acknowledged, served).lost().stream()
                        .filter(note -> !setAside.contains(note))
                        .toList();
        holds(
                nowhere.isEmpty(),
                "neither served, nor in a quarantine, nor kept by a restore: " + nowhere);
    }
}
