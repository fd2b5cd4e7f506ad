package safekit.node.errd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.regex.BadExpression;

/** Finds the living processes behind an element of {@code <errd>}. */
public final class ApplicationProcesses {
    private static final Set<String> OWN =
            Set.of("safekit.node.admin.Main", "safekit.node.module.Main");

    private ApplicationProcesses() {}

    /** Whether these processes are one application, and include none of SafeKit's own. */
    public static boolean isUnambiguous(MonitoredProcess monitored, List<ProcessEntry> processes) {
        Set<Integer> ids = processes.stream().map(ProcessEntry::id).collect(Collectors.toSet());
        long roots = processes.stream().filter(each -> !ids.contains(each.parent())).count();
        return (monitored.service() ? roots > 0 : roots == 1)
                && processes.stream().allMatch(each -> Collections.disjoint(each.arguments(), OWN));
    }

    /** For a service, these are the main processes of its units. */
    public static List<ProcessEntry> of(MonitoredProcess monitored) throws IOException {
        if (monitored.service()) {
            var found = new ArrayList<ProcessEntry>();
            for (SystemdUnit unit :
                    ResolvedService.of(Systemctl.SYSTEM, monitored.name()).requiredUnits()) {
                ProcessEntry main = unit.hasProcess() ? ProcessTable.byId(unit.mainPid()) : null;
                if (main != null && !main.zombie()) {
                    found.add(main);
                }
            }
            return found;
        }
        try (ProcessFilter filter = ProcessFilter.of(monitored)) {
            return filter.in(ProcessTable.read());
        } catch (BadExpression bad) {
            throw new IOException(monitored.name() + ": " + bad.text(), bad);
        }
    }
}
