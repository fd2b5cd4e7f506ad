package safekit.core.config.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import safekit.core.diagnostics.problem.Text;

/**
 * Chooses the TCP ports to check. A failed check restarts the application, so a port qualifies only
 * if it will also be open after a restart and on the other node.
 */
public final class PortProposal {
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    private PortProposal() {}

    /**
     * @param ipv6 whether the virtual IP address is an IPv6 address
     */
    public static Proposal of(List<ObservedService> services, boolean ipv6) {
        List<String> wildcards = List.of(TcpPort.ANY, ipv6 ? "::" : "0.0.0.0");
        var checked = new TreeMap<Integer, String>();
        var bound = new HashSet<Integer>();
        var reasons = new ArrayList<Text>();
        for (ObservedService service : services) {
            String name = service.name();
            List<Integer> reachable =
                    service.listeners().stream()
                            .filter(each -> wildcards.contains(each.address()))
                            .map(TcpPort::port)
                            .toList();
            List<Integer> outward =
                    service.listeners().stream()
                            .filter(each -> !each.isLoopback())
                            .map(TcpPort::port)
                            .toList();
            for (TcpPort each : service.listeners()) {
                String port = String.valueOf(each.port());
                if (each.port() >= FIRST_EPHEMERAL_PORT) {
                    reasons.add(phrase("init.port.random", port));
                } else if (reachable.contains(each.port())) {
                    checked.put(each.port(), port);
                    reasons.add(phrase("init.port.open", port, name));
                } else if (!each.isLoopback()) {
                    if (bound.add(each.port())) {
                        reasons.add(phrase("init.port.bound", each.print(), name));
                    }
                } else if (outward.contains(each.port())) {
                    if (checked.putIfAbsent(each.port(), each.print()) == null) {
                        reasons.add(phrase("init.port.single", each.print()));
                    }
                } else if (!outward.isEmpty()) {
                    reasons.add(phrase("init.port.internal", port));
                } else if (checked.putIfAbsent(each.port(), each.print()) == null) {
                    reasons.add(phrase("init.port.loopback", each.print(), name));
                }
            }
        }
        return new Proposal(List.copyOf(checked.values()), reasons.stream().distinct().toList());
    }
}
