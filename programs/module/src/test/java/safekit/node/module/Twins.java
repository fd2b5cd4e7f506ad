package safekit.node.module;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.mirror.Control;
import safekit.core.ha.mirror.Effect;
import safekit.core.ha.mirror.Event;
import safekit.node.home.ModuleHome;
import safekit.node.module.replication.DataAnswer;
import safekit.node.module.replication.DataQuestion;
import safekit.node.module.replication.Replication;
import safekit.node.setup.ModuleSetup;
import safekit.replication.DiskProbe;
import safekit.replication.settings.FrozenFiles;
import safekit.replication.settings.ResyncStatistics;
import safekit.replication.settings.StreamStatistics;

/** One of two replications without data that are connected inside one JVM. */
final class Twins implements Replication {
    private final AtomicReference<@Nullable Twins> peer = new AtomicReference<>();
    private volatile @Nullable Events events;
    private volatile boolean connected;

    private Twins() {}

    /** Makes two that are connected. */
    static Twins[] pair() {
        var one = new Twins();
        var two = new Twins();
        one.peer.set(two);
        two.peer.set(one);
        return new Twins[] {one, two};
    }

    @Override
    public void start(Events to) {
        events = to;
    }

    private void raise(LongFunction<Event> event) {
        Events to = events;
        if (to != null) {
            to.raise(event);
        }
    }

    @Override
    public long refused() {
        return 0;
    }

    private Twins peer() {
        Twins other = peer.get();
        if (other == null) {
            throw new AssertionError("a twin has a peer");
        }
        return other;
    }

    @Override
    public void execute(Effect effect) {
        switch (effect) {
            case Effect.OpenStream _ -> open();
            case Effect.CloseStream _ -> disconnect();
            case Effect.SendControl(Control control) -> send(control);
            case Effect.SendHeartbeat(var heartbeat) -> send(new Control.Pulse(heartbeat));
            case Effect.SyncDisk(long token) -> raise(now -> new Event.DiskSynced(now, token));
            case Effect.Drain(long token) -> raise(now -> new Event.Drained(now, token));
            case Effect.Copy copy -> raise(now -> new Event.Copied(now, copy.session()));
            case Effect.Checkpoint(long token) -> raise(now -> new Event.Checkpointed(now, token));
            default -> {}
        }
    }

    private void open() {
        if (peer().events == null) {
            raise(now -> new Event.StreamDown(now, "nobody listens"));
            return;
        }
        connected = true;
        peer().connected = true;
        raise(Event.StreamUp::new);
    }

    private void send(Control control) {
        if (connected) {
            peer().raise(now -> new Event.ControlReceived(now, control));
        }
    }

    private void disconnect() {
        if (connected) {
            connected = false;
            peer().connected = false;
            peer().raise(now -> new Event.StreamDown(now, "closed by the peer"));
        }
    }

    @Override
    public boolean anchorHolds(GenerationRecord generation) {
        return true;
    }

    @Override
    public Optional<StreamStatistics> figures() {
        return Optional.empty();
    }

    @Override
    public ResyncStatistics progress() {
        return ResyncStatistics.NONE;
    }

    @Override
    public String begin(DataQuestion question) {
        return "twins have no data";
    }

    @Override
    public DataAnswer answer(DataQuestion question, int from) {
        return DataAnswer.failed("twins have no data");
    }

    @Override
    public void mount() {}

    @Override
    public void unmount() {}

    @Override
    public void close() {
        disconnect();
        events = null;
    }

    @Override
    public Move to(ModuleSetup next) {
        return () -> {};
    }

    @Override
    public Optional<DiskProbe> probe() {
        return Optional.empty();
    }

    @Override
    public FrozenFiles freeze(ModuleHome module, long limit, long reader) throws IOException {
        throw new IOException("the module replicates no directory");
    }

    @Override
    public List<Problem> checkMounts(boolean supervised) {
        return List.of();
    }
}
