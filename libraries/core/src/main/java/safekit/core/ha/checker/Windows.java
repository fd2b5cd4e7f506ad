package safekit.core.ha.checker;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Says which classes of checkers and monitored processes are active while the scripts of a module
 * run. A class is active during its <i>window</i>: {@code pre} from the end of prestart to the
 * beginning of poststop, each other class from the end of {@code start_<class>} to the beginning of
 * {@code stop_<class>}. Immutable.
 */
public final class Windows {
    /** The class that is active as long as the module runs, whatever its state. */
    public static final String PRE = "pre";

    /** No window is open, because no script of the module has run yet. */
    public static final Windows CLOSED = new Windows(new TreeMap<>(), 0);

    private static final String START = "start_";
    private static final String STOP = "stop_";

    /** The open windows, each with its number. */
    private final SortedMap<String, Long> open;

    private final long last;

    private Windows(SortedMap<String, Long> open, long last) {
        this.open = Collections.unmodifiableSortedMap(open);
        this.last = last;
    }

    /** The windows when this script is about to run. */
    public Windows before(String script) {
        if (script.equals("poststop")) {
            return without(PRE);
        }
        return script.startsWith(STOP) ? without(script.substring(STOP.length())) : this;
    }

    /** The windows when this script has ended, with whatever exit code. */
    public Windows after(String script) {
        if (script.equals("prestart")) {
            return with(PRE);
        }
        return script.startsWith(START) ? with(script.substring(START.length())) : this;
    }

    /**
     * The windows when the application lost its data and addresses before its stop scripts ran:
     * only {@code pre} stays open.
     */
    public Windows cutOff() {
        var rest = new TreeMap<>(open);
        rest.keySet().removeIf(name -> !name.equals(PRE));
        return new Windows(rest, last);
    }

    /** A number that is different for each window of the class; 0 while the class is not active. */
    public long number(String activationClass) {
        return open.getOrDefault(activationClass, 0L);
    }

    private Windows with(String name) {
        var more = new TreeMap<>(open);
        more.put(name, last + 1);
        return new Windows(more, last + 1);
    }

    private Windows without(String name) {
        var rest = new TreeMap<>(open);
        rest.remove(name);
        return new Windows(rest, last);
    }

    @Override
    public String toString() {
        return open.toString();
    }
}
