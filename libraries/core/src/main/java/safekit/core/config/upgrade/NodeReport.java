package safekit.core.config.upgrade;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.status.Condition;

/**
 * What a node reports for an upgrade: its SafeKit versions and its modules.
 *
 * @param silence why the node has not reported; empty if it has
 * @param running the version of the running safeadmin
 * @param installed the version that safeadmin runs after a restart
 */
public record NodeReport(
        String node, String silence, String running, String installed, List<Module> modules) {
    private static final String RUNNING = "running=";
    private static final String INSTALLED = "installed=";
    private static final String STARTS = "starts=";
    private static final String MODULE = "module=";

    public NodeReport {
        modules = List.copyOf(modules);
    }

    /**
     * A configured module on this node.
     *
     * @param starts whether safeadmin has yet to start it
     */
    public record Module(String name, Mode mode, Condition condition, boolean starts) {
        boolean is(ModuleState state) {
            return condition.state().state() == state;
        }

        boolean serves() {
            return condition.state().state().serves();
        }

        boolean isReady() {
            return condition.state().isReady();
        }

        /** The percentage of a resync to this node, which the primary measures; -1 without one. */
        int resyncPercent(List<NodeReport> nodes) {
            if (!is(ModuleState.SECOND) || !isInTransition()) {
                return -1;
            }
            return instances(nodes).mapToInt(each -> each.condition().percent()).max().orElse(-1);
        }

        /** This module on each of these nodes that has it. */
        Stream<Module> instances(List<NodeReport> nodes) {
            return nodes.stream()
                    .flatMap(node -> node.modules().stream())
                    .filter(each -> each.name().equals(name));
        }

        /** Whether the module is about to change state without a command. */
        boolean isInTransition() {
            return starts || condition.state().substate() == Substate.Transient;
        }
    }

    public static NodeReport unreachable(String node, String reason) {
        return new NodeReport(node, reason, "", "", List.of());
    }

    /** The wire format. Readers skip unknown lines. */
    public List<String> print() {
        var lines = new ArrayList<>(List.of(RUNNING + running, INSTALLED + installed));
        for (Module each : modules) {
            if (each.starts) {
                lines.add(STARTS + each.name);
            }
            lines.add(MODULE + "%s %s %s".formatted(each.name, each.mode, each.condition.print()));
        }
        return lines;
    }

    /** Reads the lines of {@link #print}. */
    public static NodeReport parse(String node, List<String> lines) {
        String running = "";
        String installed = "";
        var starts = new TreeSet<String>();
        var modules = new ArrayList<Module>();
        for (String line : lines) {
            if (line.startsWith(RUNNING)) {
                running = line.substring(RUNNING.length());
            } else if (line.startsWith(INSTALLED)) {
                installed = line.substring(INSTALLED.length());
            } else if (line.startsWith(STARTS)) {
                starts.add(line.substring(STARTS.length()));
            } else if (line.startsWith(MODULE)) {
                String[] words = line.substring(MODULE.length()).split(" ", 3);
                Condition condition = words.length < 3 ? null : Condition.parse(words[2]);
                if (condition == null || !isMode(words[1])) {
                    return unreachable(node, "its report cannot be parsed: " + line);
                }
                boolean startPending = starts.contains(words[0]);
                modules.add(new Module(words[0], Mode.valueOf(words[1]), condition, startPending));
            }
        }
        return running.isEmpty() || installed.isEmpty()
                ? unreachable(node, "it does not report its version")
                : new NodeReport(node, "", running, installed, modules);
    }

    private static boolean isMode(String name) {
        return Arrays.stream(Mode.values()).anyMatch(mode -> mode.name().equals(name));
    }

    boolean isUnreachable() {
        return !silence.isEmpty();
    }

    /** Whether safeadmin has yet to restart to run the installed version. */
    public boolean needsRestart() {
        return !isUnreachable() && !running.equals(installed);
    }

    /** A one-line summary of the modules' states, which changes only when a state does. */
    public static String states(List<Module> modules) {
        return String.join(
                ", ",
                modules.stream().map(each -> each.name + " " + each.condition.state()).toList());
    }
}
