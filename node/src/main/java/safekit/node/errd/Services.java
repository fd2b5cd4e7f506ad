package safekit.node.errd;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks systemctl whether the services that {@code <errd>} monitors run. */
final class Services {
    private static final long PATIENCE_SECONDS = 10;

    /**
     * States that count as running. A service that starts or reads its configuration counts, too.
     */
    private static final Set<String> RUNNING =
            Set.of("ActiveState=active", "ActiveState=activating", "ActiveState=reloading");

    /**
     * A service that dies again and again is in this state between two attempts, and does not run.
     */
    private static final String DIES = "SubState=auto-restart";

    /** The service is active without a process: perhaps a wrapper whose parts do the work. */
    private static final String EXITED = "SubState=exited";

    private static final Set<String> ENDING_WITH = Set.of("ConsistsOf", "PropagatesStopTo");
    private static final Set<String> STARTING_WITH = Set.of("Wants", "Requires");

    private Services() {}

    /**
     * Reads from the output of systemctl whether each unit runs.
     *
     * @param said lines for each unit, with an empty line between them
     */
    static List<Boolean> states(String said, int units) throws IOException {
        String[] states = said.strip().split("\n\n", -1);
        if (states.length != units || !said.contains("ActiveState=")) {
            throw new IOException("systemctl says: " + said.strip().replace('\n', ' '));
        }
        return Stream.of(states)
                .map(
                        state ->
                                state.lines().anyMatch(RUNNING::contains)
                                        && state.lines().noneMatch(line -> line.startsWith(DIES)))
                .toList();
    }

    /** Whether each of these services runs. Their names do not end in {@code .service}. */
    static List<Boolean> running(List<String> names) throws IOException {
        List<String> units = names.stream().map(name -> name + ".service").toList();
        String said = show("ActiveState,SubState", units);
        var running = new ArrayList<>(states(said, units.size()));
        String[] states = said.strip().split("\n\n", -1);
        for (int i = 0; i < running.size(); i++) {
            if (running.get(i) && states[i].lines().anyMatch(EXITED::equals)) {
                running.set(i, workersRun(units.get(i)));
            }
        }
        return running;
    }

    private static boolean workersRun(String wrapper) throws IOException {
        String properties = "ConsistsOf,PropagatesStopTo,Wants,Requires";
        List<String> workers = workers(show(properties, List.of(wrapper)));
        return workers.isEmpty()
                || !states(show("ActiveState,SubState", workers), workers.size()).contains(false);
    }

    /**
     * Finds the services that do the work of a unit: those that start and end with it. On Debian
     * postgresql is a wrapper that always runs, and postgresql@15-main is the database.
     *
     * @param said the properties of the unit
     */
    static List<String> workers(String said) {
        Set<String> started = services(said, STARTING_WITH);
        return services(said, ENDING_WITH).stream().filter(started::contains).toList();
    }

    private static Set<String> services(String said, Set<String> properties) {
        return said.lines()
                .map(line -> line.split("=", 2))
                .filter(line -> line.length == 2 && properties.contains(line[0]))
                .flatMap(line -> Stream.of(line[1].split(" ", -1)))
                .filter(unit -> unit.endsWith(".service"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String show(String properties, List<String> units) throws IOException {
        var command = new ArrayList<>(List.of("systemctl", "show", "--property=" + properties));
        command.add("--");
        command.addAll(units);
        Process asked = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            asked.getOutputStream().close();
            if (!asked.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("systemctl does not answer");
            }
            return new String(asked.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new IOException("the module ends", ended);
        } finally {
            asked.destroyForcibly();
        }
    }
}
