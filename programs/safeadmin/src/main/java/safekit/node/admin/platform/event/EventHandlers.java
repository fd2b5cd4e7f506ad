package safekit.node.admin.platform.event;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.EventOperations;
import safekit.api.event.EncodedEvent;
import safekit.api.event.Event;
import safekit.core.diagnostics.message.Level;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.event.EventLines;

/** Handles the operations that stream events. */
public record EventHandlers(EventBus bus, Modules modules) {
    /** The types that a subscriber can choose among. It needs the others to interpret them. */
    private static final Set<Event.Type> OPTIONAL =
            EnumSet.of(Event.Type.STATE, Event.Type.RESOURCE, Event.Type.LOG, Event.Type.JOB);

    public void register(Handlers handlers) {
        handlers.addStream(EventOperations.EVENTS, this::events);
        handlers.addStream(EventOperations.NODE_EVENTS, this::nodeEvents);
    }

    private void events(Call call, Consumer<Event> items) throws IOException, CommandFailed {
        String module = call.text(Common.OPTIONAL_MODULE);
        Predicate<Event> filter = filter(module, types(call), call.has(EventOperations.VERBOSE));
        if (!types(call).contains(Event.Type.LOG)) {
            call.warnIgnored("without events of the type log", EventOperations.VERBOSE);
        }
        // A module may exist only on other nodes.
        if (!module.isEmpty() && bus.buffer().current(e -> module.equals(e.module())).isEmpty()) {
            var _ = modules.required(module);
        }
        bus.follow(
                call.find(EventOperations.AFTER_EVENT),
                filter,
                call::isAbandoned,
                events -> call.batch(() -> events.forEach(items)));
    }

    private void nodeEvents(Call call, Consumer<EncodedEvent> items) {
        bus.followLocal(
                call.find(EventOperations.AFTER_EVENT),
                call::isAbandoned,
                event -> items.accept(new EncodedEvent(EventLines.print(event))));
    }

    private static Predicate<Event> filter(String module, Set<Event.Type> types, boolean verbose) {
        return event -> {
            boolean optional = OPTIONAL.contains(event.type());
            boolean ofNode = !optional && event.module() == null;
            Level level = event.level();
            return (module.isEmpty() || ofNode || module.equals(event.module()))
                    && (!optional || types.contains(event.type()))
                    && (verbose || level == null || !level.verboseOnly());
        };
    }

    private static Set<Event.Type> types(Call call) throws CommandFailed {
        List<String> names = call.find(EventOperations.TYPES);
        if (names == null || names.isEmpty()) {
            return OPTIONAL;
        }
        Set<Event.Type> types = EnumSet.noneOf(Event.Type.class);
        for (String name : names) {
            String wanted = name.toUpperCase(Locale.ROOT);
            if (OPTIONAL.stream().noneMatch(type -> type.name().equals(wanted))) {
                throw CommandFailed.invalid(
                        "type takes state|resource|log|job, not '%s'".formatted(name));
            }
            types.add(Event.Type.valueOf(wanted));
        }
        return types;
    }
}
