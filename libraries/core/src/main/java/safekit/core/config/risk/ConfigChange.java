package safekit.core.config.risk;

import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.base.ModuleState;
import safekit.core.config.Position;
import safekit.core.config.module.Failover;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.StaticChanges;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.application.User;
import safekit.core.config.module.checker.Checker;
import safekit.core.ha.checker.Replacement;
import safekit.core.ha.failover.Rule;

/**
 * What a configuration adds to the active one. Only that is tried, so that an accepted risk does
 * not block later changes.
 *
 * @param before null for a first configuration
 * @param changesStartScripts whether one of the {@link #START_SCRIPTS} changes too
 */
public record ConfigChange(
        @Nullable ModuleConfig before, ModuleConfig next, boolean changesStartScripts) {
    /** The scripts that can start what a checker probes. */
    public static final List<String> START_SCRIPTS =
            List.of("start_prim", "start_second", "start_both", "update", "postconfig");

    /**
     * @param managed whether the module starts and stops it, rather than only monitoring it
     */
    public record Service(String name, boolean managed, Position at) {}

    public List<Service> newServices() {
        List<Service> known = before == null ? List.of() : services(before);
        return services(next).stream()
                .filter(each -> known.stream().noneMatch(old -> covers(old, each)))
                .toList();
    }

    private static boolean covers(Service old, Service next) {
        return old.name().equals(next.name()) && (old.managed() || !next.managed());
    }

    private static List<Service> services(ModuleConfig config) {
        var services = new LinkedHashMap<String, Service>();
        for (MonitoredProcess each : config.processes()) {
            if (each.service() && each.atMost() != 0) {
                Position at = each.source().of(each.source().has("names") ? "names" : "name");
                services.put(each.name(), new Service(each.name(), false, at));
            }
        }
        User user = config.user();
        if (user != null) {
            Position at =
                    user.servicesVariable()
                            .map(each -> each.source().of("value"))
                            .orElse(Position.NONE);
            user.services().forEach(name -> services.put(name, new Service(name, true, at)));
        }
        return List.copyOf(services.values());
    }

    public boolean isNew(AddressConfig address) {
        return before == null
                || before.virtualAddresses().stream()
                        .noneMatch(old -> old.address().key().equals(address.address().key()));
    }

    /**
     * The new and changed checkers that would start at once on a node in this state. A custom
     * checker counts in any role, because only its file is checked.
     */
    public List<Checker> checkersToTry(ModuleState state) {
        if (before == null
                || state == ModuleState.STOP
                || !StaticChanges.between(before, next).isEmpty()) {
            return List.of();
        }
        return Replacement.of(before.checkers(), next.checkers()).begun().stream()
                .filter(each -> each instanceof Checker.Custom || isActive(each, state))
                .toList();
    }

    private static boolean isActive(Checker checker, ModuleState state) {
        return switch (checker.when()) {
            case PRE -> true;
            case PRIM -> state.serves();
            case SECOND -> state == ModuleState.SECOND;
            case BOTH -> state.serves() || state == ModuleState.SECOND;
        };
    }

    /** Whether a generated, default or user-written failover rule depends on the checker. */
    boolean hasAction(Checker checker) {
        Failover failover = next.failover();
        boolean hasDefaultRule =
                switch (checker.kind()) {
                    case INTF, IP, MODULE, SPLITBRAIN ->
                            failover == null || failover.extendsDefaults();
                    case TCP, HTTP, PING, CUSTOM -> false;
                };
        return checker.action() != Checker.Action.NOACTION
                || hasDefaultRule
                || (failover != null
                        && failover.lines().stream()
                                .anyMatch(line ->
                                        line.statement() instanceof Rule rule
                                                && tests(rule, checker)));
    }

    private static boolean tests(Rule rule, Checker checker) {
        return rule.condition().patterns().stream()
                .anyMatch(pattern ->
                        pattern.isWildcard()
                                ? pattern.resourceClass().equals(checker.tag())
                                : pattern.name().equals(checker.resource()));
    }

    /** Whether this change may itself start what the checker probes. */
    boolean mayStartTarget(Checker checker) {
        return checker.when() != Checker.When.PRE
                && !(checker instanceof Checker.Custom)
                && (changesStartScripts || !variables(before).equals(variables(next)));
    }

    private static List<User.Variable> variables(@Nullable ModuleConfig config) {
        User user = config == null ? null : config.user();
        return user == null ? List.of() : user.variables();
    }
}
