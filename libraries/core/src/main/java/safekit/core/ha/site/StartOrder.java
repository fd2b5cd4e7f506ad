package safekit.core.ha.site;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.checker.Checker;

/** The order in which modules are started at another site. They are stopped in reverse. */
public final class StartOrder {
    private StartOrder() {}

    /** What a module waits for when it starts. */
    public record Needs(String module, List<String> modules, Duration bootDelay) {
        public static Needs of(String module, ModuleConfig config) {
            return new Needs(
                    module,
                    config.checkers().stream()
                            .flatMap(each ->
                                    each instanceof Checker.Module other
                                            ? Stream.of(other.name())
                                            : Stream.empty())
                            .toList(),
                    config.service().bootDelay());
        }
    }

    /** Each follows those that it checks, except in a cycle. Otherwise the boot delay decides. */
    public static List<String> of(Collection<Needs> all) {
        var waiting = new LinkedHashMap<String, Needs>();
        all.stream()
                .sorted(Comparator.comparing(Needs::bootDelay).thenComparing(Needs::module))
                .forEach(each -> waiting.put(each.module(), each));
        var order = new ArrayList<String>();
        List.copyOf(waiting.keySet()).forEach(each -> add(each, waiting, order));
        return order;
    }

    private static void add(String module, Map<String, Needs> waiting, List<String> order) {
        Needs needs = waiting.remove(module);
        if (needs != null) {
            needs.modules().forEach(each -> add(each, waiting, order));
            order.add(module);
        }
    }
}
