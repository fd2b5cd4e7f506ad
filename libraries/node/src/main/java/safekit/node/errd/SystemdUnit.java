package safekit.node.errd;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import safekit.core.ha.checker.RestartGrace.Presence;

/** One unit as {@code systemctl show} describes it. A property that is missing is empty. */
public record SystemdUnit(Map<String, String> properties) {
    static final String PROPERTIES =
            "Id,LoadState,ActiveState,SubState,UnitFileState,FragmentPath,SourcePath,Where,MainPID,Job,"
                    + "ConsistsOf,PropagatesStopTo,Wants,Requires,TriggeredBy,Before,"
                    + "ConditionResult,ConditionTimestampMonotonic,Result,Restart,ExecMainStatus";

    private static final Set<String> ACTIVE = Set.of("active", "reloading", "refreshing");

    /** SIGTERM, and the exit code with which shells and Java programs respond to it. */
    private static final Set<String> TERMINATED = Set.of("15", "143");

    public SystemdUnit {
        properties = Map.copyOf(properties);
    }

    /** Reads the output of {@code systemctl show}, in which an empty line separates the units. */
    static List<SystemdUnit> parse(String output) {
        var units = new ArrayList<SystemdUnit>();
        for (String block : output.split("\n\n", -1)) {
            var properties = new TreeMap<String, String>();
            block.lines()
                    .map(line -> line.split("=", 2))
                    .filter(line -> line.length == 2)
                    .forEach(line ->
                            properties.merge(line[0], line[1], (one, next) -> one + "\n" + next));
            if (!properties.isEmpty()) {
                units.add(new SystemdUnit(properties));
            }
        }
        return units;
    }

    /** The unit's real name with its suffix, such as {@code redis-server.service}. */
    public String id() {
        return property("Id");
    }

    /** Whether systemd has a definition of the unit. A masked unit exists. */
    public boolean exists() {
        return !property("LoadState").equals("not-found");
    }

    /** What {@code systemctl is-enabled} prints: enabled, disabled, static, masked and so on. */
    public String unitFileState() {
        return property("UnitFileState");
    }

    /** Whether Podman has generated the unit. */
    public boolean isQuadlet() {
        return property("SourcePath").matches(".*\\.(container|kube|pod)");
    }

    /** The path of the unit file. */
    public String fragmentPath() {
        return property("FragmentPath");
    }

    /** Whether the unit has completed its start and is not stopping. */
    public boolean isActive() {
        return ACTIVE.contains(property("ActiveState"));
    }

    /** Whether the unit is starting. The pause between a crash and the next attempt is no start. */
    public boolean isStarting() {
        return property("ActiveState").equals("activating") && !awaitsRestart();
    }

    /** Whether it has exited successfully and systemd will run it again, as job runners do. */
    public boolean isBetweenRuns() {
        return awaitsRestart() && !hasFailed();
    }

    private boolean awaitsRestart() {
        return property("SubState").startsWith("auto-restart");
    }

    boolean isStopping() {
        return property("ActiveState").equals("deactivating");
    }

    /** Whether its last run or start has ended with an error. */
    public boolean hasFailed() {
        return !Set.of("", "success").contains(property("Result"));
    }

    /** How it has failed, such as {@code exit-code, status 3}. */
    public String failure() {
        return property("Result") + ", status " + property("ExecMainStatus");
    }

    /** Like {@link #presence}, but leaves the unit to systemd while that restarts it. */
    Presence presenceWithRestarts() {
        if (awaitsRestart()) {
            return hasFailed() ? Presence.AUTO_RESTART : Presence.RUNNING;
        }
        return presence();
    }

    /** Whether the unit runs, and if not, whether it may come back without our help. */
    Presence presence() {
        if (isActive() || isStarting()) {
            return Presence.RUNNING;
        }
        // A job can be queued during the pause before an automatic restart.
        if (hasJob() && !awaitsRestart()) {
            return Presence.PENDING_JOB;
        }
        // A requested stop can also leave a unit failed, and a start may follow it.
        boolean abnormal =
                !Set.of("", "success", "timeout").contains(property("Result"))
                        && !TERMINATED.contains(property("ExecMainStatus"));
        boolean staysDown =
                property("ActiveState").equals("failed")
                        || (property("ActiveState").equals("deactivating")
                                && property("Restart").equals("no"));
        return abnormal && staysDown ? Presence.CRASHED : Presence.MISSING;
    }

    /**
     * Whether systemd skipped the last start because a condition was not met. ConditionResult is
     * also "no" for a unit that was never started, but that unit has no timestamp.
     */
    boolean wasSkipped() {
        return property("ActiveState").equals("inactive")
                && property("ConditionResult").equals("no")
                && property("ConditionTimestampMonotonic").matches("[1-9][0-9]*");
    }

    /** The state for people, such as {@code inactive (dead)}. */
    public String state() {
        String active = property("ActiveState");
        String sub = property("SubState");
        return sub.isEmpty() || sub.equals(active) ? active : active + " (" + sub + ")";
    }

    /** The sockets, timers and paths that start this unit, as far as systemd has loaded them. */
    public List<String> triggers() {
        return list("TriggeredBy");
    }

    /** The services that stop with this unit. */
    public List<String> parts() {
        return Stream.concat(list("ConsistsOf").stream(), list("PropagatesStopTo").stream())
                .filter(unit -> unit.endsWith(".service"))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * The services that start and stop with this unit. On Debian, postgresql.service is a wrapper
     * without a process, and its worker postgresql@15-main.service is the database.
     */
    List<String> workers() {
        return parts().stream()
                .filter(part -> list("Wants").contains(part) || list("Requires").contains(part))
                .toList();
    }

    /** Whether the unit has a main process. */
    boolean hasProcess() {
        return mainPid() > 0;
    }

    long mainPid() {
        String pid = property("MainPID");
        return pid.isEmpty() ? 0 : Long.parseLong(pid);
    }

    /** Whether a start or stop of the unit is queued or in progress. */
    boolean hasJob() {
        return !property("Job").isEmpty() && !property("Job").equals("0");
    }

    /** The units that start after this one, and therefore stop before it. */
    List<String> before() {
        return list("Before");
    }

    /** A property that occurs several times has a line for each. */
    public String property(String name) {
        return properties.getOrDefault(name, "");
    }

    /** systemctl quotes the members of a list that contain a backslash, and doubles it. */
    private List<String> list(String name) {
        return Stream.of(property(name).split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> word.contains("\"") ? unquoted(word) : word)
                .toList();
    }

    private static String unquoted(String word) {
        return word.replace("\"", "").replace("\\\\", "\\");
    }
}
