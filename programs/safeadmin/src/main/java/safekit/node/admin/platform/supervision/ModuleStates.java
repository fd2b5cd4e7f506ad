package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.ha.mirror.Phase;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.node.local.Reporter;
import safekit.node.web.ModuleStateProvider;

/** Asks the processes of modules for their states. Thread-safe. */
public record ModuleStates(Supervisor supervisor) {
    private static final DisplayState STOPPED =
            new DisplayState(ModuleState.STOP, Substate.NotReady);
    private static final DisplayState BEGINNING =
            new DisplayState(ModuleState.WAIT, Substate.Transient);
    private static final String EPOCH = "epoch=";

    /** The flag of a process that will stop by itself and not restart. */
    static final String ENDS = "ends";

    private static final Duration POLL = Duration.ofMillis(200);

    /**
     * A module process's answer to a life check.
     *
     * @param phase of a mirror; null for other modules
     * @param consistent whether its data is that of one moment
     * @param ends whether it will stop by itself and not start again
     * @param startEpoch changes with each start of its application
     * @param failing whether its checks show that clients get no useful answer
     */
    public record SignOfLife(
            @Nullable Phase phase,
            DisplayState state,
            boolean consistent,
            boolean ends,
            long startEpoch,
            boolean failing) {}

    /** Polls the module's process; null if none runs or it does not answer yet. */
    public @Nullable SignOfLife pulse(String module) throws IOException {
        StringBuilder text = new StringBuilder();
        Request request = Request.of("safeadmin", "pulse");
        int code;
        try {
            code = supervisor.calls().ask(module, request, out -> text.append(out.text()));
        } catch (IOException notYet) {
            return null;
        }
        if (code != 0) {
            throw new IOException("the process of the module " + module + " does not answer");
        }
        String[] words = text.toString().lines().findFirst().orElse("").split(" ", -1);
        if (words.length < 3) {
            throw new IOException("module " + module + " answered '" + text + "' to a pulse");
        }
        var state = new DisplayState(ModuleState.valueOf(words[1]), Substate.valueOf(words[2]));
        return new SignOfLife(
                words[0].equals("-") ? null : Phase.ofLabel(words[0]),
                state,
                !List.of(words).contains("mixture"),
                List.of(words).contains(ENDS),
                startEpoch(words[words.length - 1]),
                List.of(words).contains("failing"));
    }

    private static long startEpoch(String word) {
        return word.startsWith(EPOCH) ? Long.parseLong(word.substring(EPOCH.length())) : 0;
    }

    /** Whether the module is a secondary that is in sync. */
    public boolean isSecondary(String module) throws IOException {
        return isSecondary(of(module));
    }

    public static boolean isSecondary(DisplayState state) {
        return state.state() == ModuleState.SECOND && state.isReady();
    }

    /** STOP NotReady without a process, and WAIT Transient until a new process answers. */
    public DisplayState of(String module) throws IOException {
        return publicState(module).state();
    }

    /** The state of a module and the start of its application, for the public pages. */
    public ModuleStateProvider.PublicState publicState(String module) throws IOException {
        SignOfLife pulse = supervisor.runs(module) ? pulse(module) : null;
        if (pulse != null) {
            return new ModuleStateProvider.PublicState(
                    pulse.state(), pulse.startEpoch(), pulse.failing());
        }
        return new ModuleStateProvider.PublicState(
                supervisor.runs(module) ? BEGINNING : STOPPED, 0, false);
    }

    /** Waits for a state; false on a timeout or if the caller has gone. 0 seconds is no limit. */
    public boolean await(
            String module, Predicate<DisplayState> wanted, int seconds, Reporter reporter)
            throws IOException {
        Deadline end = seconds > 0 ? Deadline.after(Duration.ofSeconds(seconds)) : Deadline.never();
        while (!reporter.isAbandoned()) {
            if (wanted.test(of(module))) {
                return true;
            }
            if (!Poll.again(end, POLL)) {
                return false;
            }
        }
        return false;
    }
}
