package safekit.node.probe;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.EOFException;
import java.io.IOException;
import java.net.BindException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Objects;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.recovery.Symptom;
import safekit.linux.process.ScriptEnd;
import safekit.linux.sys.CallFailed;

/**
 * Tests one thing outside of the module for a checker, such as a port, a host or an interface. A
 * test may block its thread until its time limit.
 */
public interface Probe {
    Answer DOWN = Answer.down(Text.empty());

    Answer UP = Answer.up("");

    /**
     * The answer to a probe.
     *
     * @param epoch the start that another module reported; empty for all other probes
     * @param reason why it failed, in a few words; may be empty
     * @param symptom how it failed. A good answer has {@link Symptom#BROKEN} if it proves nothing
     */
    record Answer(boolean good, String epoch, Text reason, Symptom symptom) {
        static Answer up(String epoch) {
            return new Answer(true, epoch, Text.empty(), Symptom.FAILED);
        }

        public static Answer down(Text reason) {
            return down(reason, Symptom.FAILED);
        }

        static Answer down(Text reason, Symptom symptom) {
            return new Answer(false, "", reason, symptom);
        }

        /** The test could not be made, which is neither a success nor a failure of its target. */
        public static Answer broken(Text reason) {
            return down(reason, Symptom.BROKEN);
        }

        /** Whether the check itself does not work, whatever {@link #good} says. */
        public boolean isBroken() {
            return symptom == Symptom.BROKEN;
        }

        public String why() {
            return reason.english();
        }
    }

    /** Runs the test once. An exception counts as a failure, and its message is the reason. */
    Answer ask() throws IOException;

    /** Like {@link #ask}, but returns an exception as a failure. */
    default Answer result() {
        try {
            return ask();
        } catch (UnknownHostException unnamed) {
            return Answer.broken(phrase("probe.name", String.valueOf(unnamed.getMessage())));
        } catch (IOException failed) {
            String reason = Objects.requireNonNullElse(failed.getMessage(), "");
            // Newer updates of Java append the name of the system call.
            return Answer.down(Text.of(reason.replace(" (connect failed)", "")), symptomOf(failed));
        }
    }

    private static Symptom symptomOf(IOException failure) {
        // A connection needs a local address and port, and a ping needs a raw socket.
        if (failure instanceof CannotAsk
                || failure instanceof BindException
                || failure instanceof CallFailed) {
            return Symptom.BROKEN;
        }
        if (failure instanceof SocketTimeoutException
                || failure.getCause() instanceof SocketTimeoutException) {
            return Symptom.TIMEOUT;
        }
        return failure instanceof SocketException || failure instanceof EOFException
                ? Symptom.REFUSED
                : Symptom.ERROR;
    }

    /** Whether the program of a custom checker that has ended so is itself broken. */
    static boolean couldNotRun(ScriptEnd end) {
        return end instanceof ScriptEnd.NotStarted
                || (end instanceof ScriptEnd.Exited(int code) && Symptom.isBrokenExit(code));
    }

    /**
     * The probe of a built-in checker.
     *
     * @param authorities the CA certificates for HTTPS
     */
    static Probe of(Checker checker, Path authorities) {
        return switch (checker) {
            case Checker.Tcp tcp -> new TcpProbe(tcp.to());
            case Checker.Http http -> new HttpProbe(http.to());
            case Checker.Ping ping -> new PingProbe(ping.to());
            case Checker.Intf intf -> InterfaceProbes.link(new Host(intf.localAddress()));
            case Checker.Ip ip -> InterfaceProbes.address(new Host(ip.address()));
            case Checker.Module module -> new ModuleProbe(module, authorities);
            case Checker.Splitbrain witness -> new Witnesses(witness.witnesses());
            case Checker.Custom _ ->
                    throw new IllegalArgumentException("a custom checker has no probe");
        };
    }
}
