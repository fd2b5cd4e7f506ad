package safekit.core.diagnostics.why;

import java.util.Arrays;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import safekit.core.base.DisplayState;
import safekit.core.diagnostics.message.Level;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;

/** Turns lines of the module log into plain sentences. */
final class Sentences {
    private static final Map<Integer, Form> FORMS =
            Arrays.stream(Message.values())
                    .filter(message -> !template(message).isEmpty())
                    .collect(Collectors.toUnmodifiableMap(Message::key, Sentences::form));

    /** How the state machine words its decisions in the log. */
    private static final Pattern DECISION = Pattern.compile("[A-Z]+: (.+)");

    private static final String PEER_UNKNOWN =
            Message.REMOTE_STATE.line(DisplayState.PEER_UNKNOWN.toString()).text();

    private record Form(Pattern line, String sentence) {}

    private Sentences() {}

    /** The sentence for a line; empty when the line adds nothing to those around it. */
    static String of(LogLine line) {
        if (line.text().equals(PEER_UNKNOWN)) {
            return "The other node was unreachable, or its module was stopped.";
        }
        Form form = FORMS.get(line.key());
        if (form != null) {
            return form.line().matcher(line.text()).replaceFirst(form.sentence());
        }
        if (line.level() == Level.D) {
            return "";
        }
        return line.level() == Level.W ? decision(line.text()) : ended(line.text());
    }

    /** The sentence for a message, in which {@code $1} is its first value; empty if it has none. */
    private static String template(Message message) {
        return switch (message) {
            case ACTION_CALLED -> "$2 gave the command $1.";
            case START_AT_BOOT -> "The machine booted, so the module started.";
            case START_AUTOMATIC -> "The module started again by itself.";
            case ALONE_REMOTE_STOP ->
                    "The module was stopped on the other node, so this node takes over.";
            case ALONE_NO_HEARTBEAT -> "The other node is unreachable, so this node takes over.";
            case ACTION_CALLED_BY_COMPONENT -> "$2 asked for the action $1.";
            case STOP_BY_MAXLOOP -> "It was restarted too often (maxloop), so the module stops.";
            case STOPSTART_BY_FAILOVER_OFF ->
                    "Failover is off: instead of taking over, the module starts again.";
            case ACTION_FROM_RULE -> "The action $1 began because of the failover rule $2.";
            case ARBITER_GRANTED ->
                    "The arbiter granted the lock, so this node continues without $1.";
            case FENCING_BEGUN -> "$1 sent no heartbeat, so this node began to fence it.";
            case FENCING_DONE -> "The fence agent powered off $1.";
            case MAY_NOT_SERVE_ALONE -> "This node may not run the application without $1: $2.";
            case WAKEUP_FROM_RULE -> "The module need not wait any more.";
            case LOCAL_STATE -> "This node became $1.";
            case REMOTE_STATE -> "The other node was $1.";
            case HEARTBEAT_DOWN -> "The heartbeat $1 was lost.";
            case HEARTBEAT_UP -> "The heartbeat $1 was up.";
            case RESOURCE_DOWN -> "$2 found that $1 is down.";
            case RESOURCE_UP -> "$2 found that $1 is up.";
            case RESOURCE_SET -> "$3 set $1 to $2.";
            case SCRIPT_LOGGED -> "The script $1 ran (output: $2).";
            case SCRIPT_NOT_LOGGED -> "The script $1 ran.";
            case PROCESS_NOT_RUNNING -> "errd found that $1 is not running.";
            case SERVICE_NOT_RUNNING -> "errd found that the service $1 is not running.";
            case VIRTUAL_IP_SET -> "The virtual address $1 was set.";
            default -> "";
        };
    }

    private static String decision(String text) {

        Matcher decision = DECISION.matcher(text);
        if (!decision.matches()) {
            return ended(text);
        }
        String why = decision.group(1);
        return why.startsWith("command ") ? "" : ended("This node decided: " + why);
    }

    private static String ended(String text) {
        return text.endsWith(".") ? text : text + ".";
    }

    private static Form form(Message message) {
        String regex =
                Arrays.stream(message.pattern().split("<[^>]*>", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("(.+)"));
        return new Form(Pattern.compile(regex), template(message));
    }
}
