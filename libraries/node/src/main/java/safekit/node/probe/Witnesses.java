package safekit.node.probe;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import safekit.core.config.HostAddress;
import safekit.core.config.module.checker.Checker;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Interrupts;
import safekit.linux.concurrent.Threads;
import safekit.linux.net.Echo;

/** Asks all witnesses against split brain at the same time. One answer is enough. Thread-safe. */
public final class Witnesses implements Probe {
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(2);

    private final List<Host> hosts;
    private final Duration pingTimeout;

    /** Asks these addresses. */
    Witnesses(List<HostAddress> addresses) {
        this(addresses, MAX_TIMEOUT);
    }

    private Witnesses(List<HostAddress> addresses, Duration pingTimeout) {
        hosts = addresses.stream().map(Host::new).toList();
        this.pingTimeout = pingTimeout;
    }

    /**
     * The witnesses in the configuration; none without {@code <splitbrain>}.
     *
     * @param timeout silence after which the peer counts as lost. An answer may take a third of it,
     *     2 seconds at most, so that a primary learns in time that it has no witness
     */
    public static Witnesses of(List<Checker> checkers, Duration timeout) {
        Duration third = timeout.dividedBy(3);
        return new Witnesses(
                checkers.stream()
                        .filter(each -> each instanceof Checker.Splitbrain)
                        .map(each -> (Checker.Splitbrain) each)
                        .flatMap(each -> each.witnesses().stream())
                        .toList(),
                third.compareTo(MAX_TIMEOUT) < 0 ? third : MAX_TIMEOUT);
    }

    /** Whether the configuration names a witness. */
    public boolean any() {
        return !hosts.isEmpty();
    }

    /** Reports within 3 seconds, on another thread, whether a witness has answered. */
    public void ask(Consumer<Boolean> answer) {
        Threads.start("witness", () -> answer.accept(ask().good()));
    }

    @Override
    public Answer ask() {
        return Interrupts.orElse(this::pingAll, DOWN);
    }

    private Answer pingAll() throws InterruptedException {
        var answers = new LinkedBlockingQueue<Boolean>();
        hosts.forEach(host -> Threads.start("witness", () -> answers.add(answers(host))));
        Deadline end = Deadline.after(pingTimeout.multipliedBy(2));
        for (Host _ : hosts) {
            if (Boolean.TRUE.equals(answers.poll(end.remainingNanos(), TimeUnit.NANOSECONDS))) {
                return UP;
            }
        }
        return DOWN;
    }

    private boolean answers(Host host) {
        try {
            return Echo.answers(host.address(pingTimeout.dividedBy(2)), pingTimeout);
        } catch (IOException unreachable) {
            return false;
        }
    }
}
