package safekit.core.ha.script;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import safekit.core.base.ModuleState;

/**
 * The parts of a running application that a new configuration interrupts: those that must open a
 * directory again through its mount, and the services that are added or removed.
 *
 * @param services to be stopped, in the order of their start
 * @param containers the ids of the Docker containers to be stopped
 * @param others the processes that only a restart of the whole application can reach
 * @param running the services that run afterwards
 */
public record RestartScope(
        List<String> services, List<String> containers, List<String> others, List<String> running) {
    public static final RestartScope NONE =
            new RestartScope(List.of(), List.of(), List.of(), List.of());

    public static final String CONTAINERS = "-Containers";

    public RestartScope {
        services = List.copyOf(services);
        containers = List.copyOf(containers);
        others = List.copyOf(others);
        running = List.copyOf(running);
    }

    /**
     * A process that has a directory open.
     *
     * @param services those of the module that it belongs to, with their sockets and timers; empty
     *     unless the scripts can stop single services
     * @param container its container; empty unless the scripts can stop single containers
     */
    public record Use(String process, List<String> services, String container) {}

    /**
     * @param before the module's services until now
     * @param after its services from now on
     */
    public static RestartScope of(List<Use> uses, List<String> before, List<String> after) {
        List<String> services =
                Stream.concat(before.stream(), after.stream())
                        .distinct()
                        .filter(each ->
                                before.contains(each) != after.contains(each)
                                        || uses.stream()
                                                .anyMatch(use -> use.services.contains(each)))
                        .toList();
        List<Use> rest = uses.stream().filter(each -> each.services.isEmpty()).toList();
        // One call of a script selects either services or containers.
        List<Use> contained =
                rest.stream()
                        .filter(each -> services.isEmpty() && !each.container.isEmpty())
                        .toList();
        return new RestartScope(
                services,
                distinct(contained.stream(), Use::container),
                distinct(rest.stream().filter(each -> !contained.contains(each)), Use::process),
                after);
    }

    private static List<String> distinct(Stream<Use> uses, Function<Use, String> name) {
        return uses.map(name).distinct().toList();
    }

    public boolean isWhole() {
        return !others.isEmpty();
    }

    public boolean isEmpty() {
        return !isWhole() && services.isEmpty() && containers.isEmpty();
    }

    public List<ScriptCall> stops(ModuleState state) {
        return calls(state, Family::stop, services);
    }

    /** It names all services, because systemd has also stopped those that require a stopped one. */
    public List<ScriptCall> starts(ModuleState state) {
        return calls(state, Family::start, running);
    }

    private List<ScriptCall> calls(
            ModuleState state, Function<Family, String> script, List<String> selected) {
        List<String> names =
                Stream.of(Family.values())
                        .filter(each -> isWhole() || (each == Family.prim && !isEmpty()))
                        .map(script)
                        .toList();
        List<String> extra =
                isWhole()
                        ? List.of()
                        : containers.isEmpty()
                                ? List.of("-Services", String.join(", ", selected))
                                : List.of(CONTAINERS, String.join(" ", containers));
        return ScriptTable.calls(state, state, Action.restart, ScriptTable.Options.MIRROR).stream()
                .filter(call -> names.contains(call.name()))
                .map(call -> new ScriptCall(call.name(), call.position(), extra, call.timeout()))
                .toList();
    }
}
