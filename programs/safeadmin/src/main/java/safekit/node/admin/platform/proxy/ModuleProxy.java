package safekit.node.admin.platform.proxy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.mirror.Effect;
import safekit.core.ha.mirror.Heartbeat;
import safekit.core.ha.mirror.HeartbeatProxy;
import safekit.core.protocol.bytes.Refusal;
import safekit.linux.clock.BootClock;
import safekit.linux.clock.BootId;
import safekit.linux.concurrent.Threads;
import safekit.node.heartbeat.Heartbeats;
import safekit.node.heartbeat.Listener;
import safekit.node.setup.ModuleSetup;
import safekit.node.store.GenerationFile;
import safekit.node.store.ModuleLog;
import safekit.node.store.StoredValues;

/**
 * Reports on each heartbeat that a module has no process, and answers the peer's requests. An
 * instance is used once, and holds the ports from {@link #start} to {@link #stop}. If the disk
 * fails, it stops sending, which is safe.
 */
public final class ModuleProxy {
    private static final System.Logger LOG = System.getLogger(ModuleProxy.class.getName());
    private static final int MAILBOX = 1024;

    /** An incarnation's low bits: low values count a process's runs, high ones count proxies. */
    private static final int RUN_MASK = 0xffff;

    private static final int FIRST_PROXY_RUN = 0x8000;

    private final ModuleSetup setup;
    private final long dead;
    private final ArrayBlockingQueue<Runnable> mailbox = new ArrayBlockingQueue<>(MAILBOX);
    private final Heartbeats heartbeats;
    private final GenerationFile file;
    private final Thread thread;
    private volatile HeartbeatProxy.State state;
    private volatile boolean stopped;

    /** The time of the last valid heartbeat, or of the start. Only for the proxy's thread. */
    private long lastHeartbeatAt = BootClock.nanos();

    /** Why the peer's heartbeats are rejected is logged only once. */
    private boolean mayLogRefusal = true;

    private ModuleProxy(
            ModuleSetup setup, long deadIncarnation, boolean anchorHolds, long reservedNanos)
            throws IOException {
        this.setup = setup;
        dead = deadIncarnation | RUN_MASK;
        file = GenerationFile.open(setup.home().generationSlots(), setup.directories());
        long incarnation = incarnation(setup, deadIncarnation);
        long now = BootClock.nanos();
        state =
                HeartbeatProxy.begin(
                        setup.settings(),
                        file.generation(),
                        dead,
                        firstSequence(incarnation, deadIncarnation),
                        BootId.read(),
                        anchorHolds,
                        now,
                        now + reservedNanos);
        heartbeats =
                Heartbeats.open(
                        setup.identity(),
                        setup.key(),
                        setup.routes(),
                        incarnation,
                        new FromHeartbeats());
        thread = Threads.unstarted("warden " + setup.home().name(), this::run);
        thread.setUncaughtExceptionHandler(this::onFailure);
    }

    /**
     * Starts a proxy. The module's process must be gone.
     *
     * @param deadIncarnation incarnation of the last process; 0 when none ran yet
     * @param anchorHolds whether the directories carry the generation record's anchor
     * @param reservedNanos {@link #reservedNanos} of the previous proxy; 0 if there was none
     */
    public static ModuleProxy start(
            ModuleSetup setup, long deadIncarnation, boolean anchorHolds, long reservedNanos)
            throws IOException {
        var proxy = new ModuleProxy(setup, deadIncarnation, anchorHolds, reservedNanos);
        proxy.thread.start();
        return proxy;
    }

    /**
     * Allocates the proxy's incarnation, above all of the dead process and below the next
     * process's. It is never reused, because the encryption of the heartbeats depends on that.
     */
    private static long incarnation(ModuleSetup setup, long deadIncarnation) throws IOException {
        boolean none = deadIncarnation >>> 16 == 0;
        long number = none ? System.currentTimeMillis() / 1000 - 1 : deadIncarnation >>> 16;
        StoredValues kept = StoredValues.open(setup.home().userVar().resolve("standin"));
        long next = kept.number("number", -1) == number ? kept.number("next", 0) : 0;
        if (FIRST_PROXY_RUN + next > RUN_MASK) {
            throw new IOException("a process of the module must run before it is stood in again");
        }
        kept.put(Map.of("number", Long.toString(number), "next", Long.toString(next + 1)));
        return number << 16 | (FIRST_PROXY_RUN + next);
    }

    /**
     * The first number for heartbeats. It is above all numbers that earlier objects used for the
     * same dead process: each has room for 2^31 heartbeats. Where no process ran yet, the
     * incarnations differ in their seconds.
     */
    private static long firstSequence(long incarnation, long deadIncarnation) {
        boolean none = deadIncarnation >>> 16 == 0;
        return (none ? incarnation >>> 16 : incarnation & RUN_MASK) << 31;
    }

    /** On return the ports are free and the generation record's file is closed. */
    public void stop() throws IOException, InterruptedException {
        stopped = true;
        boolean _ = mailbox.offer(() -> {});
        thread.join();
        heartbeats.close();
        file.close();
    }

    /** How long this node has promised its peer to decide nothing. It binds the next process. */
    public long reservedNanos() {
        return state.reservedNanos(BootClock.nanos());
    }

    /** Whether the last process was a primary and died. Then the next one starts as a receiver. */
    public boolean diedAsPrimary() {
        return state.diedAsPrimary();
    }

    /** The generation record that is on this node's disk. */
    public GenerationRecord generation() {
        return state.generation();
    }

    private void run() throws InterruptedException {
        while (!stopped) {
            long wait = Math.max(0, state.nextPulseAt() - BootClock.nanos());
            Runnable next = mailbox.poll(wait, TimeUnit.NANOSECONDS);
            if (next != null) {
                next.run();
            }
            execute(HeartbeatProxy.turn(state, BootClock.nanos()));
        }
    }

    private void onFailure(Thread thread, Throwable why) {
        stopped = true;
        LOG.log(System.Logger.Level.ERROR, thread.getName() + " stops sending heartbeats", why);
    }

    private void execute(HeartbeatProxy.Step step) {
        state = step.next();
        for (Effect effect : step.effects()) {
            switch (effect) {
                case Effect.Persist(var generation) -> persist(generation);
                case Effect.SendHeartbeat(var heartbeat) -> heartbeats.send(heartbeat);
                default -> throw new AssertionError("not an effect of the warden: " + effect);
            }
        }
    }

    /** Logs why the peer's heartbeats are rejected, before somebody starts the module. */
    private void logRefusal(Refusal refusal) {
        long silence = BootClock.nanos() - lastHeartbeatAt;
        if (mayLogRefusal && silence >= setup.settings().timeoutNanos()) {
            mayLogRefusal = false;
            String why = setup.explainRefusedPeer(refusal);
            try (var log = new ModuleLog(setup.home().log())) {
                log.write(Message.PRINT_EVENT.line(why).from("heart"), 0);
            }
        }
    }

    private void persist(GenerationRecord generation) {
        try {
            file.write(generation);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the generation record of " + setup.home().name() + " cannot be written", e);
        }
    }

    private final class FromHeartbeats implements Listener {
        @Override
        public void heard(String ident, Heartbeat heartbeat) {
            boolean _ =
                    mailbox.offer(() -> {
                        lastHeartbeatAt = BootClock.nanos();
                        execute(HeartbeatProxy.heard(state, lastHeartbeatAt, heartbeat));
                    });
        }

        @Override
        public void refused(String ident, Refusal refusal) {}

        @Override
        public void notUnderstood(Refusal refusal) {
            boolean _ = mailbox.offer(() -> logRefusal(refusal));
        }

        @Override
        public void localAddress(String ident, boolean present) {}
    }
}
