package safekit.node.probe;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import safekit.core.config.module.checker.Checker;
import safekit.linux.concurrent.Deadline;
import safekit.linux.net.Echo;
import safekit.node.local.Answer;

/** Checks whether a host answers a ping (ICMP echo). */
final class PingProbe implements Probe {
    private final Host host;
    private final Checker.Target to;

    PingProbe(Checker.Target to) {
        this.to = to;
        host = new Host(to.address());
    }

    @Override
    public Answer ask() throws IOException {
        Deadline limit = Deadline.after(to.timeout());
        InetAddress address = host.address(TcpProbe.forName(to));
        return answer(Echo.answers(address, Duration.ofMillis(TcpProbe.timeoutMillis(limit))));
    }

    /** Returns up when the host has answered the ping, else down with the reason. */
    Answer answer(boolean echoed) {
        return echoed
                ? UP
                : Answer.down(phrase("probe.ping", to.address().host(), to.timeout().toMillis()));
    }
}
