package safekit.core.ha.script;

import java.util.ArrayList;
import java.util.List;

/**
 * One execution of a module script. If the module does not have the script, it is left out
 * silently.
 *
 * @param name the name of the script without extension
 * @param position the current state, the next state and the action; empty for prestart
 * @param extra further arguments, such as the services to restart
 * @param timeout the timeout, which also tells a graceful stop from a forced one
 */
public record ScriptCall(String name, List<String> position, List<String> extra, Timeout timeout) {
    /** The timeouts for a script. */
    public enum Timeout {
        /** No limit: everything but stop scripts. */
        NONE,
        /** {@code nicestoptimeout}: a stop script that ends the application in order. */
        NICE,
        /** {@code forcestoptimeout}: a stop script with {@code force}, which kills what is left. */
        FORCE
    }

    public ScriptCall {
        position = List.copyOf(position);
        extra = List.copyOf(extra);
    }

    /** Whether this is a stop script with {@code force}. */
    public boolean forced() {
        return timeout == Timeout.FORCE;
    }

    /** All arguments in their order: {@code force}, position, extra. */
    public List<String> arguments() {
        var all = new ArrayList<String>();
        if (forced()) {
            all.add("force");
        }
        all.addAll(position);
        all.addAll(extra);
        return List.copyOf(all);
    }

    /**
     * The script as lines of the log name it: {@code start_prim}, {@code prestart "start"}. The log
     * leaves out the position.
     */
    public String shown() {
        var words = new ArrayList<String>();
        if (forced()) {
            words.add("force");
        }
        words.addAll(extra);
        return words.isEmpty() ? name : name + " \"" + String.join(" ", words) + "\"";
    }
}
