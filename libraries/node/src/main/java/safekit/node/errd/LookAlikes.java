package safekit.node.errd;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.linux.process.ControlGroup;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;

/**
 * Any local user can give a process the name and arguments of the application. Once the module's
 * own processes have satisfied an element of {@code <errd>}, this class leaves out the processes of
 * other accounts than theirs and root. Until then it leaves out none, because an element may also
 * mean processes that somebody else starts. Thread-safe.
 */
public final class LookAlikes {
    private final Predicate<ProcessEntry> isOwn;
    private final Map<MonitoredProcess, Set<Integer>> accounts = new HashMap<>();

    /**
     * @param isOwn whether the module has started a process
     */
    LookAlikes(Predicate<ProcessEntry> isOwn) {
        this.isOwn = isOwn;
    }

    /**
     * Tests whether a module has started a process, by its cgroup. No other account can move a
     * process there.
     *
     * @param scripts the cgroup of the module's scripts
     */
    public static Predicate<ProcessEntry> startedBy(
            String module, @Nullable ControlGroup scripts, Supplier<ModuleConfig> config) {
        return process -> {
            ControlGroup group = ControlGroup.of(process.id());
            return group != null
                    && ((scripts != null && group.isWithin(scripts))
                            || isUnitOf(
                                    module,
                                    ModuleServices.started(config.get().user()),
                                    group.unit()));
        };
    }

    static boolean isUnitOf(String module, List<String> services, String unit) {
        return unit.startsWith("safekit-ocf-" + module + ":")
                || unit.startsWith("machine-qemu") // A guest, which libvirt starts for the scripts.
                || services.stream()
                        .map(each -> each.replaceFirst("\\.service$", ""))
                        .anyMatch(each ->
                                unit.equals(each + ".service") || unit.startsWith(each + "@"));
    }

    /** Returns those of the matching processes that count. */
    synchronized List<ProcessEntry> removeFrom(MonitoredProcess element, List<ProcessEntry> found) {
        var users = new HashMap<ProcessEntry, Integer>();
        found.forEach(each -> ProcessTable.user(each.id()).ifPresent(uid -> users.put(each, uid)));
        if (users.values().stream().allMatch(accounts.getOrDefault(element, Set.of())::contains)) {
            return found;
        }
        List<Integer> own =
                users.entrySet().stream()
                        .filter(each -> isOwn.test(each.getKey()))
                        .map(Map.Entry::getValue)
                        .toList();
        Set<Integer> seen = Set.copyOf(own);
        // A plain name such as python3 may fit both a script's helper and a server started with su.
        boolean ambiguous =
                element.argumentExpression().isEmpty()
                        && seen.equals(Set.of(0))
                        && !seen.containsAll(users.values());
        if (accounts.containsKey(element)
                || (element.required() > 0 && own.size() >= element.required() && !ambiguous)) {
            accounts.computeIfAbsent(element, _ -> new HashSet<>(Set.of(0))).addAll(seen);
        }
        Set<Integer> known = accounts.get(element);
        if (known == null) {
            return found;
        }
        users.values().retainAll(known);
        return found.stream().filter(users::containsKey).toList();
    }

    /** The application is started again, perhaps with another account. */
    synchronized void forget(MonitoredProcess element) {
        accounts.remove(element);
    }
}
