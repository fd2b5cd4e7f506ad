package safekit.node.probe;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Objects;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.recovery.Symptom;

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
     * @param symptom how it failed; meaningless for a good answer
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
            return Answer.down(
                    phrase("probe.name", String.valueOf(unnamed.getMessage())), Symptom.ERROR);
        } catch (IOException failed) {
            String reason = Objects.requireNonNullElse(failed.getMessage(), "");
            // Newer updates of Java append the name of the system call.
            return Answer.down(Text.of(reason.replace(" (connect failed)", "")), symptomOf(failed));
        }
    }

    private static Symptom symptomOf(IOException failure) {
        if (failure instanceof SocketTimeoutException
                || failure.getCause() instanceof SocketTimeoutException) {
            return Symptom.TIMEOUT;
        }
        return failure instanceof SocketException || failure instanceof EOFException
                ? Symptom.REFUSED
                : Symptom.ERROR;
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
