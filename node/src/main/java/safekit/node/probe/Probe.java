package safekit.node.probe;

import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Objects;
import safekit.core.config.module.checker.Checker;

/**
 * Tests one thing outside of the module for a checker, such as a port, a host or an interface. A
 * test may block its thread until its time limit.
 */
public interface Probe {
    Answer DOWN = new Answer(false, "", "");

    Answer UP = new Answer(true, "", "");

    /**
     * The answer to a probe.
     *
     * @param epoch the start that another module told; empty for all other probes
     * @param why the reason for a failure in a few words; may be empty
     */
    record Answer(boolean good, String epoch, String why) {
        public static Answer down(String why) {
            return new Answer(false, "", why);
        }
    }

    /** Runs the test once. An exception counts as a failure, and its message is the reason. */
    Answer ask() throws IOException;

    /** Like {@link #ask}, but returns an exception as a failure. */
    default Answer result() {
        try {
            return ask();
        } catch (UnknownHostException unnamed) {
            return Answer.down("nobody knows the name " + unnamed.getMessage());
        } catch (IOException failed) {
            return Answer.down(Objects.requireNonNullElse(failed.getMessage(), ""));
        }
    }

    /**
     * The probe of a built-in checker.
     *
     * @param authorities the CA certificates for HTTPS
     */
    static Probe of(Checker checker, Path authorities) {
        return switch (checker) {
            case Checker.Tcp tcp -> new TcpProbe(tcp.to());
            case Checker.Ping ping -> new PingProbe(ping.to());
            case Checker.Intf intf -> InterfaceProbes.link(new Host(intf.localAddress()));
            case Checker.Ip ip -> InterfaceProbes.address(new Host(ip.address()));
            case Checker.Module module -> new ModuleProbe(module, new Authorities(authorities));
            case Checker.Splitbrain witness -> new Witnesses(witness.witnesses());
            case Checker.Custom _ ->
                    throw new IllegalArgumentException("a custom checker has no probe");
        };
    }
}
