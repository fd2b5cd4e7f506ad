package safekit.core.config.upgrade;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;

/** One step of a rolling upgrade. */
public sealed interface Step {
    /** The description for administrators. */
    String text();

    enum Progress {
        DONE(Duration.ZERO),
        /** A resync is running, which may take hours. */
        RESYNCING(Duration.ofDays(30)),
        /** Scripts are running, or the node is unreachable while safeadmin restarts. */
        IN_TRANSITION(Duration.ofMinutes(10)),
        /** Nothing is in transition, but the target state has not been reached. */
        STALLED(Duration.ofSeconds(30));

        private final Duration timeout;

        Progress(Duration timeout) {
            this.timeout = timeout;
        }

        /** The step fails after this long without a change. */
        public Duration timeout() {
            return timeout;
        }

        private static Progress inTransition(
                List<NodeReport> reports, NodeReport.Module... modules) {
            return Stream.of(modules).anyMatch(each -> each.resyncPercent(reports) >= 0)
                    ? RESYNCING
                    : IN_TRANSITION;
        }
    }

    Progress progress(List<NodeReport> reports);

    /** A switchover of a mirror, from its primary to its secondary. */
    record Swap(String module, String from, String to) implements Step {
        @Override
        public String text() {
            return "%s: swap, the application moves from %s to %s".formatted(module, from, to);
        }

        @Override
        public Progress progress(List<NodeReport> reports) {
            NodeReport.Module old = find(reports, from, module);
            NodeReport.Module next = find(reports, to, module);
            if (old == null || next == null) {
                return Progress.STALLED;
            }
            boolean done = next.is(ModuleState.PRIM) && old.is(ModuleState.SECOND);
            return old.isInTransition() || next.isInTransition()
                    ? Progress.inTransition(reports, old, next)
                    : done ? Progress.DONE : Progress.STALLED;
        }
    }

    /**
     * Restarts safeadmin on a node, and with it the node's modules.
     *
     * @param modules the running modules, in their states before the restart
     * @param interrupted the modules that are unavailable during the restart
     */
    record Restart(String node, List<NodeReport.Module> modules, List<String> interrupted)
            implements Step {
        public Restart {
            modules = List.copyOf(modules);
            interrupted = List.copyOf(interrupted);
        }

        @Override
        public String text() {
            return "%s: restart of safeadmin%s"
                    .formatted(
                            node,
                            interrupted.isEmpty()
                                    ? ""
                                    : ", which INTERRUPTS " + String.join(", ", interrupted));
        }

        @Override
        public Progress progress(List<NodeReport> reports) {
            NodeReport report =
                    reports.stream()
                            .filter(each -> each.node().equals(node))
                            .findFirst()
                            .orElse(null);
            if (report == null || report.isUnreachable() || report.needsRestart()) {
                return Progress.IN_TRANSITION;
            }
            boolean all = true;
            for (NodeReport.Module each : modules) {
                NodeReport.Module restarted = find(reports, node, each.name());
                if (restarted != null && restarted.isInTransition()) {
                    return Progress.inTransition(reports, restarted);
                }
                all &= restarted != null && (restarted.isReady() || !each.isReady());
            }
            return all ? Progress.DONE : Progress.STALLED;
        }
    }

    /** Waits until no module is in transition. */
    record Settle(String description) implements Step {
        @Override
        public String text() {
            return "wait: " + description;
        }

        @Override
        public Progress progress(List<NodeReport> reports) {
            List<NodeReport.Module> all =
                    reports.stream().flatMap(each -> each.modules().stream()).toList();
            return Upgrade.transitions(reports).isEmpty()
                    ? Progress.DONE
                    : Progress.inTransition(reports, all.toArray(NodeReport.Module[]::new));
        }
    }

    /** How a plan ends. The names are part of the JSON output. */
    enum Verdict {
        /** All nodes run the version that is installed. */
        WELL,
        /** All reachable nodes run the installed version. */
        PARTLY,
        /** The next step is refused because it would be unsafe. */
        REFUSED
    }

    /**
     * Ends the plan.
     *
     * @param text the reason, and the commands to run next
     */
    record End(Verdict verdict, String text) implements Step {
        @Override
        public Progress progress(List<NodeReport> reports) {
            return Progress.DONE;
        }
    }

    private static NodeReport.@Nullable Module find(
            List<NodeReport> all, String node, String module) {
        return all.stream()
                .filter(each -> each.node().equals(node))
                .flatMap(each -> each.modules().stream())
                .filter(each -> each.name().equals(module))
                .findFirst()
                .orElse(null);
    }
}
