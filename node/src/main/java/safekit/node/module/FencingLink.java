package safekit.node.module;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.network.Fencing;
import safekit.core.failover.Resources;
import safekit.core.message.Message;
import safekit.core.mirror.Event;
import safekit.core.mirror.MirrorState;
import safekit.node.fencing.FenceAgent;
import safekit.node.setup.ModuleSetup;

/**
 * Connects the state machine of a mirror with the fence device of its peer, if one is configured.
 * One worker thread runs the agent, because many devices allow only one session: it monitors the
 * device, and is replaced when the peer must be powered off. Only the thread of the loop may use
 * this class while the loop runs.
 */
final class FencingLink {
    private static final Duration MONITOR_INTERVAL = Duration.ofSeconds(60);

    private record Target(Fencing fencing, String peer) {}

    private record PowerOff(long token) {}

    private final ModuleParts parts;
    private final ModuleLoop<Event> loop;
    private final Semaphore monitorNow = new Semaphore(0);
    private volatile @Nullable Target target;
    private volatile @Nullable Thread worker;
    private @Nullable PowerOff powerOff;
    private @Nullable String loggedFailure;

    FencingLink(ModuleParts parts, ModuleLoop<Event> loop) {
        this.parts = parts;
        this.loop = loop;
    }

    /** Uses the device of this setup from the next run of the agent on, and monitors it now. */
    void use(ModuleSetup setup) {
        Fencing fencing = setup.config().fencing();
        target = fencing == null ? null : new Target(fencing, setup.peerName());
        if (fencing == null) {
            close();
            powerOff = null;
            loggedFailure = null;
            loop.post(() -> parts.board().remove(Fencing.STATE));
        } else if (worker == null) {
            replaceWorker(null);
        } else {
            monitorNow.release();
        }
    }

    /** Powers the peer off, and answers with {@link Event.PeerFenced}. */
    void fence(long token) {
        powerOff = new PowerOff(token);
        replaceWorker(powerOff);
    }

    /** Kills a running power-off if the peer is back or this node no longer wants to continue. */
    void review(MirrorState state) {
        PowerOff running = powerOff;
        Target current = target;
        if (running == null || current == null) {
            return;
        }
        if (!state.awaitsFence(running.token())) {
            powerOff = null;
            replaceWorker(null);
            parts.journal().write(Message.FENCING_CANCELLED.line(current.peer()));
        }
    }

    void close() {
        Thread running = worker;
        worker = null;
        if (running != null) {
            running.interrupt();
        }
    }

    private void replaceWorker(@Nullable PowerOff first) {
        close();
        worker = Thread.ofPlatform().daemon().name("fence agent").start(() -> work(first));
    }

    private void work(@Nullable PowerOff first) {
        try {
            run(first);
            while (true) {
                boolean _ = monitorNow.tryAcquire(MONITOR_INTERVAL.toSeconds(), TimeUnit.SECONDS);
                run(null);
            }
        } catch (InterruptedException replaced) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the power-off, or the action {@code monitor} if there is none. */
    private void run(@Nullable PowerOff request) throws InterruptedException {
        Target used = target;
        if (used != null) {
            String failure = failureOf(used, request == null ? "monitor" : "off");
            loop.post(() -> finished(request, failure));
        }
    }

    /** Runs an action. Returns null if it succeeds. */
    private static @Nullable String failureOf(Target target, String action)
            throws InterruptedException {
        Fencing.Device device = target.fencing().device(target.peer());
        if (device == null) {
            return "<fencing> has no <device> for " + target.peer();
        }
        try {
            FenceAgent.find(device.agent())
                    .run(action, device.parameters(), target.fencing().timeout());
            return null;
        } catch (IOException failed) {
            return String.valueOf(failed.getMessage());
        }
    }

    private void finished(@Nullable PowerOff request, @Nullable String failure) {
        Target current = target;
        if (current == null) {
            return;
        }
        parts.board().set(Fencing.STATE, failure == null ? Resources.UP : Resources.DOWN, "heart");
        if (request == null) {
            logMonitor(current.peer(), failure);
        } else if (request.equals(powerOff)) {
            powerOff = null;
            String why = failure == null ? "" : failure;
            loop.raise(now -> new Event.PeerFenced(now, request.token(), failure == null, why));
        }
    }

    private void logMonitor(String peer, @Nullable String failure) {
        if (failure != null && !failure.equals(loggedFailure)) {
            parts.journal().write(Message.FENCE_DEVICE_DOWN.line(peer, failure));
        } else if (failure == null && loggedFailure != null) {
            parts.journal().write(Message.FENCE_DEVICE_UP.line(peer));
        }
        loggedFailure = failure;
    }
}
