package safekit.node.module;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import safekit.core.base.BucketUrl;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.protection.Hold;
import safekit.core.ha.protection.LockAnswer;
import safekit.core.ha.protection.LockRequest;
import safekit.core.ha.protection.Protection;
import safekit.node.home.ModuleHome;
import safekit.node.module.arbiter.ArbiterClient;
import safekit.node.module.arbiter.ArbiterRoute;
import safekit.node.module.arbiter.BucketTransport;
import safekit.node.module.arbiter.NodeTransport;
import safekit.node.module.arbiter.Transport;
import safekit.node.setup.ModuleSetup;

/** Connects the state machine of a mirror with the arbiter that is configured now, if any. */
final class ArbiterLink {
    private static final String BUCKET_FAILS = "bucket";
    private static final String LOCK_REPLACED = "bucket lock";

    /** The nodes repair the lock within seconds, which would be too short for anybody to notice. */
    private static final long REPLACEMENT_SHOWN_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final ModuleParts parts;
    private final ModuleLoop<Event> loop;
    private volatile @Nullable ArbiterClient client;
    private volatile long replacedAt;

    ArbiterLink(ModuleParts parts, ModuleLoop<Event> loop) {
        this.parts = parts;
        this.loop = loop;
    }

    /** Changes to the arbiter and the cluster of this setup. */
    void use(ModuleSetup setup) {
        boolean hadArbiter = client != null;
        close();
        parts.problems().clear(BUCKET_FAILS);
        parts.problems().clear(LOCK_REPLACED);
        Protection protection = setup.settings().protection();
        if (protection.isArbiter()) {
            client = open(setup, protection.arbiter());
        } else if (hadArbiter) {
            loop.post(() -> {
                parts.board().remove(Protection.ARBITER_STATE);
                parts.board().remove(Protection.ARBITER_LOCK);
            });
        }
    }

    private ArbiterClient open(ModuleSetup setup, String name) {
        List<String> nodes = List.of(setup.nodeName(), setup.peerName());
        String pair = String.join(" ", setup.settings().node() == 0 ? nodes : nodes.reversed());
        Duration timeout = Duration.ofNanos(setup.settings().protection().timeoutNanos());
        ModuleHome home = setup.home();
        var transports = new ArrayList<Transport>();
        if (BucketUrl.isMeant(name)) {
            transports.add(new BucketTransport(home, name, pair, timeout, this::replaced));
        } else {
            for (var route :
                    ArbiterRoute.all(home.home(), setup.cluster(), setup.nodeName(), name)) {
                transports.add(new NodeTransport(route, home.name(), pair, timeout));
            }
        }
        return new ArbiterClient(
                transports, timeout, this::answered, why -> unreachable(name, why));
    }

    private void unreachable(String name, String why) {
        parts.journal().write(Message.ARBITER_UNREACHABLE.line(name, why), 0);
        if (BucketUrl.isMeant(name)) {
            String module = parts.home().name();
            Fix fix =
                    Fix.run("safekit arbiter add %s -m %s".formatted(name, module))
                            .when("when.bucketKey");
            Problem problem = ProblemCode.BUCKET_FAILS.here().in(module).about(name);
            parts.problems().raise(BUCKET_FAILS, problem.with("error", why).fixedBy(fix));
        }
    }

    private void replaced(Problem problem) {
        replacedAt = System.nanoTime();
        parts.problems().raise(LOCK_REPLACED, problem);
        parts.journal().write(Message.PRINT_EVENT.line(problem.what()).from("heart"), 0);
    }

    private void answered(LockAnswer answer) {
        parts.problems().clear(BUCKET_FAILS);
        if (answer.own() != Hold.UNKNOWN
                && answer.peer() != Hold.UNKNOWN
                && System.nanoTime() - replacedAt > REPLACEMENT_SHOWN_NANOS) {
            parts.problems().clear(LOCK_REPLACED);
        }
        loop.raiseIfRoom(now -> new Event.ArbiterAnswered(now, answer));
    }

    void submit(LockRequest request) {
        ArbiterClient open = client;
        if (open != null) {
            open.submit(request);
        }
    }

    void close() {
        ArbiterClient open = client;
        client = null;
        if (open != null) {
            open.close();
        }
    }
}
