package safekit.api.notification;

import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Printer.Highlight;
import safekit.api.Result;

/** Whether notifications are enabled, and how the deliveries of each node are doing. */
public record NotificationStatus(boolean enabled, List<Sender> nodes, List<TargetInfo> targets)
        implements Result {

    /** The state of safenotif on a node. */
    public enum State {
        RUNNING,
        STOPPED,
        /** The node is unreachable. */
        UNKNOWN
    }

    /**
     * @param error why the state is unknown, or what is wrong with the node's settings
     */
    public record Sender(String node, State state, @Nullable String error) {}

    @Override
    public void print(Printer out) {
        out.line("Notifications are " + (enabled ? "enabled." : "disabled."));
        for (Sender each : nodes) {
            String state =
                    switch (each.state()) {
                        case RUNNING -> "safenotif is running";
                        case STOPPED -> "safenotif is not running";
                        case UNKNOWN -> "unknown";
                    };
            String error = each.error() == null ? "" : ": " + each.error();
            out.line("  %s: %s%s".formatted(each.node(), state, error));
        }
        if (targets.isEmpty()) {
            out.line("There is no target. To add one, see: safekit help notification");
        }
        for (TargetInfo target : targets) {
            out.line("");
            out.line(target.name() + ": " + target.destination());
            out.line("  " + selection(target));
            target.health().forEach(each -> out.line("  " + each.node() + ": " + text(each, out)));
        }
    }

    private static String selection(TargetInfo target) {
        var text = new StringJoiner("; ");
        text.add("events: " + String.join(", ", target.events()));
        if (!target.levels().isEmpty()) {
            text.add("log levels: " + String.join(", ", target.levels()));
        }
        if (!target.keys().isEmpty()) {
            text.add("message keys: " + String.join(", ", target.keys()));
        }
        if (!target.modules().isEmpty()) {
            text.add("modules: " + String.join(", ", target.modules()));
        }
        text.add("delay: " + target.delay() + " s");
        if (target.keepalive() > 0) {
            text.add("keepalive: " + target.keepalive() + " s");
        }
        return text.toString();
    }

    private static String text(TargetInfo.Health health, Printer out) {
        String pending = health.pending() == 0 ? "" : ", %d pending".formatted(health.pending());
        if (health.error() != null) {
            return "%s since %s%s: %s"
                    .formatted(
                            out.paint(Highlight.BAD, "failing"),
                            health.failingSince(),
                            pending,
                            health.error());
        }
        return health.lastSuccess() == null
                ? "nothing sent yet" + pending
                : "last delivery at " + health.lastSuccess() + pending;
    }
}
