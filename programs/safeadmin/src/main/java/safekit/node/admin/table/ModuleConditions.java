package safekit.node.admin.table;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.StaleState;
import safekit.core.diagnostics.why.Ending;
import safekit.core.ha.generation.GenerationRecord;
import safekit.node.admin.install.Modules;
import safekit.node.admin.supervision.Endings;
import safekit.node.admin.supervision.MembershipPublisher;
import safekit.node.admin.supervision.StartMark;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.problem.ProblemFile;
import safekit.node.store.GenerationFile;

/**
 * Collects the {@link Condition} (state, quality of the data, how it ended) of each configured
 * module of this node, so that {@code safekit status} can show it on all nodes. A running module
 * reports its condition with each pulse. That of a stopped one is read from the disk. Thread-safe.
 */
public final class ModuleConditions {
    private static final System.Logger LOG = System.getLogger(ModuleConditions.class.getName());

    private final Modules modules;
    private final MembershipPublisher membership;
    private final BiConsumer<Map<String, String>, List<Problem>> publisher;
    private final Endings endings;
    private final ProblemBoard board;

    /** Cached for stopped modules, until they have run again or were configured. */
    private final Map<String, Condition> stopped = new TreeMap<>();

    /** For each module that has stopped by itself, the failures that led to that. */
    private final Map<String, List<Problem>> stopCauses = new ConcurrentSkipListMap<>();

    public ModuleConditions(
            Modules modules,
            MembershipPublisher membership,
            BiConsumer<Map<String, String>, List<Problem>> publisher,
            Endings endings,
            ProblemBoard board) {
        this.board = board;
        this.modules = modules;
        this.membership = membership;
        this.publisher = publisher;
        this.endings = endings;
    }

    /** Tells the other nodes the present conditions. */
    public synchronized void tell() {
        var words = new TreeMap<String, String>();
        Map<String, String> running = membership.conditions();
        now(running).forEach((module, each) -> words.put(module, each.print()));
        publisher.accept(words, problems(running));
    }

    /** Looks for problems again and tells the other nodes, after a module's process has changed. */
    public void moduleChanged() {
        board.refreshSoon();
        tell();
    }

    /** What stands in for the answer of a process that has not answered in time. */
    public String unanswered(String module) {
        return membership.unanswered(module);
    }

    /** Looks for problems now, and waits a limited time for the result. */
    public void refreshProblems() {
        board.refresh();
    }

    /**
     * The open problems of safeadmin and of the module processes.
     *
     * @param running what the processes say, as in {@link MembershipPublisher#conditions}
     */
    public List<Problem> problems(Map<String, String> running) {
        var all = new ArrayList<>(board.all());
        stopCauses.values().forEach(all::addAll);
        for (String lines : new TreeMap<>(running).values()) {
            all.addAll(ProblemCodec.parseAll(lines.lines().skip(1).toList()));
        }
        return all;
    }

    /** Like {@link #tell}, but first reads the stopped modules again, after a configuration. */
    public synchronized void tellAnew() {
        stopped.clear();
        tell();
    }

    /**
     * The conditions of all configured modules.
     *
     * @param running what the processes say, as in {@link MembershipPublisher#conditions}
     */
    public synchronized Map<String, Condition> now(Map<String, String> running) {
        var all = new TreeMap<String, Condition>();
        try {
            for (String module : modules.configured()) {
                all.put(module, of(module, running.getOrDefault(module, "")));
            }
            stopCauses.keySet().retainAll(stopped.keySet());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "the modules cannot be listed: {0}", e);
        }
        return all;
    }

    private Condition of(String module, String words) {
        if (membership.runs(module)) {
            stopped.remove(module);
            Condition reported = Condition.parse(words.lines().findFirst().orElse(""));
            return reported == null ? StaleState.UNREPORTED : reported;
        }
        String refusal = membership.startRefusal(module);
        if (refusal != null) {
            return Condition.startRefused(copy(modules.home(module)), refusal);
        }
        Condition known = stopped.get(module);
        if (known != null
                && known.end() == Condition.End.BY_ITSELF
                && !StartMark.of(modules.home(module)).isSet()) {
            stopped.remove(module); // An administrator has confirmed the end with a stop.
        }
        return stopped.computeIfAbsent(module, this::ended);
    }

    private Condition ended(String module) {
        ModuleHome place = modules.home(module);
        stopCauses.remove(module);
        if (endings.wasShutDown(place)) {
            return Condition.shutDown(copy(place));
        }
        Ending ending = endings.of(module);
        Condition.End end =
                !Files.exists(place.log())
                        ? Condition.End.NEVER_RAN
                        : ending.ordered() || !StartMark.of(place).isSet()
                                ? Condition.End.ORDERED
                                : Condition.End.BY_ITSELF;
        if (end == Condition.End.BY_ITSELF) {
            readStopCauses(place);
        }
        return Condition.stopped(copy(place), end, ending.ordered() ? "" : ending.reason());
    }

    private void readStopCauses(ModuleHome module) {
        try {
            stopCauses.put(module.name(), ProblemFile.stopCauses(module).read());
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the cause of the stop of {0} cannot be read: {1}",
                    module.name(),
                    e);
        }
    }

    private static Condition.Copy copy(ModuleHome module) {
        try {
            if (!Files.exists(module.generationSlots())) {
                return Condition.Copy.NEW;
            }
            GenerationRecord generation = GenerationFile.read(module.generationSlots());
            return generation.directories() == 0
                    ? Condition.Copy.NONE
                    : Condition.copy(generation, false);
        } catch (IOException damaged) {
            return Condition.Copy.MIXED;
        }
    }
}
