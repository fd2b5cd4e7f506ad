package safekit.node.module;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.network.Fencing;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.mirror.Event.FenceAgentEnded.Outcome;
import safekit.core.ha.mirror.MirrorState;
import safekit.core.ha.protection.PowerOffReports;
import safekit.linux.concurrent.Threads;
import safekit.node.fencing.FenceDevice;
import safekit.node.setup.ModuleSetup;

/**
 * Connects the state machine of a mirror with the fence device of its peer, if one is configured.
 * One worker thread runs the agent, because many devices allow only one session: it monitors the
 * device, and is replaced when the state machine needs the device. Only the event loop may use this
 * class while the loop runs.
 */
final class FencingLink {
    private static final Duration MONITOR_INTERVAL = Duration.ofSeconds(60);

    /** What the state machine waits for: a power-off, or else a test of the device. */
    private record Request(long token, boolean powersOff) {}

    private final ModuleParts parts;
    private final ModuleLoop<Event> loop;
    private final Semaphore monitorNow = new Semaphore(0);
    private final PowerOffReports offReports = new PowerOffReports();
    private volatile @Nullable FenceDevice device;
    private volatile @Nullable Thread worker;
    private @Nullable Request pending;
    private @Nullable String loggedFailure;

    FencingLink(ModuleParts parts, ModuleLoop<Event> loop) {
        this.parts = parts;
        this.loop = loop;
    }

    /** Uses the device of this setup from the next run of the agent on, and monitors it now. */
    void use(ModuleSetup setup) {
        Fencing fencing = setup.config().fencing();
        FenceDevice previous = device;
        FenceDevice next = fencing == null ? null : new FenceDevice(fencing, setup.peerName());
        device = next;
        if (previous == null || next == null || !previous.isSameAs(next)) {
            offReports.reset();
        }
        if (fencing == null) {
            close();
            pending = null;
            loggedFailure = null;
            loop.post(() -> parts.board().remove(Fencing.STATE));
        } else if (worker == null) {
            replaceWorker(null);
        } else {
            monitorNow.release();
        }
    }

    /** Powers the peer off, and answers with {@link Event.FenceAgentEnded}. */
    void fence(long token) {
        begin(new Request(token, true));
    }

    /** Queries the device, and answers with {@link Event.FenceAgentEnded}. */
    void test(long token) {
        begin(new Request(token, false));
    }

    private void begin(Request request) {
        pending = request;
        FenceDevice current = device;
        if (current != null && offReports.isWrongDevice()) {
            loop.post(() -> finished(request, Outcome.FAILED, wrongDevice(current), 0));
        } else {
            replaceWorker(request);
        }
    }

    /**
     * Compares the device's reports with the heartbeats, and kills a running agent if the peer is
     * back or this node no longer wants to continue.
     */
    void review(MirrorState state) {
        FenceDevice current = device;
        if (current == null) {
            return;
        }
        switch (offReports.review(System.nanoTime(), state.hearsPeer(), state.peerSilenceNanos())) {
            case NONE -> {}
            case PLAUSIBLE -> loop.post(() -> monitored(null));
            case ASK_AGAIN -> monitorNow.release();
            case WRONG_DEVICE -> loop.post(() -> monitored(wrongDevice(current)));
        }
        Request running = pending;
        if (running != null && !state.awaitsFence(running.token())) {
            pending = null;
            replaceWorker(null);
            if (running.powersOff()) {
                parts.journal().write(Message.FENCING_CANCELLED.line(current.node()));
            }
        }
    }

    private static String wrongDevice(FenceDevice device) {
        return ("the device reported power off while %1$s was running, so it does not control %1$s."
                        + " Correct its address or plug in <device>")
                .formatted(device.node());
    }

    void close() {
        Thread running = worker;
        worker = null;
        if (running != null) {
            running.interrupt();
        }
    }

    private void replaceWorker(@Nullable Request first) {
        close();
        worker = Threads.start("fence agent", () -> work(first));
    }

    private void work(@Nullable Request first) throws InterruptedException {
        if (first == null) {
            monitor();
        } else {
            run(first);
        }
        while (true) {
            boolean _ = monitorNow.tryAcquire(MONITOR_INTERVAL.toSeconds(), TimeUnit.SECONDS);
            monitor();
        }
    }

    private void monitor() throws InterruptedException {
        FenceDevice used = device;
        if (used == null) {
            return;
        }
        try {
            FenceDevice.Power power = used.status();
            loop.post(() -> statusReceived(used, power));
        } catch (IOException failed) {
            loop.post(() -> monitored(String.valueOf(failed.getMessage())));
        }
    }

    private void run(Request request) throws InterruptedException {
        FenceDevice used = device;
        if (used == null) {
            return;
        }
        try {
            if (request.powersOff()) {
                used.powerOff();
            }
            boolean off = request.powersOff() || used.status() == FenceDevice.Power.OFF;
            long timeout = used.timeout().toNanos();
            Outcome outcome = off ? Outcome.PEER_OFF : Outcome.ANSWERED;
            loop.post(() -> finished(request, outcome, "", timeout));
        } catch (IOException failed) {
            String why = String.valueOf(failed.getMessage());
            loop.post(() -> finished(request, Outcome.FAILED, why, 0));
        }
    }

    private void statusReceived(FenceDevice used, FenceDevice.Power power) {
        FenceDevice current = device;
        if (current == null || !current.isSameAs(used)) {
            return;
        }
        if (power == FenceDevice.Power.OFF) {
            offReports.reportedOff(System.nanoTime());
        } else {
            offReports.reset();
            monitored(null);
        }
    }

    private void finished(Request request, Outcome outcome, String why, long timeoutNanos) {
        if (device == null) {
            return;
        }
        setState(outcome == Outcome.FAILED ? why : null);
        if (request.equals(pending)) {
            pending = null;
            loop.raise(now ->
                    new Event.FenceAgentEnded(now, request.token(), outcome, why, timeoutNanos));
        }
    }

    private void monitored(@Nullable String failure) {
        FenceDevice current = device;
        if (current == null) {
            return;
        }
        setState(failure);
        if (failure != null && !failure.equals(loggedFailure)) {
            parts.journal().write(Message.FENCE_DEVICE_DOWN.line(current.node(), failure));
        } else if (failure == null && loggedFailure != null) {
            parts.journal().write(Message.FENCE_DEVICE_UP.line(current.node()));
        }
        loggedFailure = failure;
    }

    private void setState(@Nullable String failure) {
        parts.board().set(Fencing.STATE, failure == null ? Resources.UP : Resources.DOWN, "heart");
    }
}
