package safekit.node.probe;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import safekit.linux.net.Interface;
import safekit.linux.net.Interfaces;

/** Probes that ask this machine's kernel about its own interfaces and addresses. */
final class InterfaceProbes {
    private static final Duration FOR_NAME = Duration.ofSeconds(5);

    private InterfaceProbes() {}

    /**
     * Whether the interface with this address is up and its cable is connected. When an
     * administrator gives the server another address in the same network, this still works.
     */
    static Probe link(Host owner) {
        return () -> {
            InetAddress address = owner.address(FOR_NAME);
            Interfaces now = interfaces();
            Interface owning = now.owning(address);
            Interface link = owning == null ? now.containing(address) : owning;
            if (link == null) {
                return missing(address);
            }
            return link.linkUp() ? Probe.UP : Probe.Answer.down(phrase("probe.link", link.name()));
        };
    }

    /** Whether one of the interfaces has the address. */
    static Probe address(Host host) {
        return () -> {
            InetAddress address = host.address(FOR_NAME);
            return interfaces().owning(address) == null ? missing(address) : Probe.UP;
        };
    }

    private static Interfaces interfaces() throws CannotAsk {
        try {
            return Interfaces.read();
        } catch (IOException unreadable) {
            throw new CannotAsk(unreadable);
        }
    }

    private static Probe.Answer missing(InetAddress address) {
        return Probe.Answer.down(phrase("probe.address", address.getHostAddress()));
    }
}
