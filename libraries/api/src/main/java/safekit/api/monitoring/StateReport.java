package safekit.api.monitoring;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Printer.Highlight;
import safekit.api.Result;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;

/**
 * The result of {@code state}: the states of modules on this node.
 *
 * @param modules all configured modules, or the one that was asked for
 * @param refusedMessages how many messages from other nodes were refused; only with {@code -v} and
 *     without a module
 * @param resources only in the view {@link View#RESOURCES}
 * @param scriptOutput what the module's script {@code state} wrote; only in that view too
 */
@SuppressWarnings("ArrayRecordComponent") // A script's output need not be UTF-8.
public record StateReport(
        View view,
        List<Module> modules,
        @Nullable Long refusedMessages,
        @Nullable List<Resource> resources,
        byte @Nullable [] scriptOutput)
        implements Result {
    private static final int VALUE_COLUMN = 40;
    private static final int TIME_COLUMN = 58;

    /** What was asked for, which determines the text form. */
    public enum View {
        /** The name and state of each module. */
        LIST,
        /** The state of one module. */
        STATE,
        /** The first word of one module's state, which also determines the exit code. */
        WORD,
        /** The resources of one module. */
        RESOURCES
    }

    /** A module and its state. */
    public record Module(String module, ModuleState state, Substate substate) {
        public static Module of(String module, DisplayState state) {
            return new Module(module, state.state(), state.substate());
        }
    }

    /**
     * A resource of a module.
     *
     * @param time of its last assignment, in ISO 8601; null if it was never assigned
     * @param label what it means, in English; null if SafeKit does not know the resource
     */
    public record Resource(
            String name, String value, @Nullable String time, @Nullable String label) {
        public static Resource of(String name, String value, @Nullable String time) {
            return new Resource(name, value, time, ResourceLabels.of(name));
        }
    }

    @Override
    public void print(Printer out) {
        switch (view) {
            case LIST ->
                    modules.forEach(each ->
                            out.line("%-40s%s".formatted(each.module(), painted(each, out))));
            case STATE -> out.line(painted(modules.getFirst(), out));
            case WORD -> out.line(modules.getFirst().state().name());
            case RESOURCES ->
                    Objects.requireNonNull(resources).forEach(each -> out.line(row(each)));
        }
        if (refusedMessages != null) {
            out.line("%-40s%s".formatted("cluster.refused", refusedMessages));
        }
        if (scriptOutput != null) {
            out.bytes(scriptOutput);
        }
    }

    @Override
    public int exitCode() {
        return view == View.WORD ? modules.getFirst().state().exitCode() : 0;
    }

    private static String painted(Module module, Printer out) {
        Highlight highlight =
                module.substate() == Substate.Ready ? Highlight.GOOD : Highlight.WARNING;
        return out.paint(
                module.state() == ModuleState.STOP ? Highlight.BAD : highlight,
                module.state() + " " + module.substate());
    }

    /** Users' scripts rely on these columns. */
    private static String row(Resource resource) {
        String time = resource.time();
        return padded(padded(resource.name(), VALUE_COLUMN) + resource.value(), TIME_COLUMN)
                + (time == null ? "-" : LocalTimes.of(time).withSeconds().replace('T', ' '));
    }

    private static String padded(String text, int column) {
        return text + " ".repeat(Math.max(1, column - text.length()));
    }
}
