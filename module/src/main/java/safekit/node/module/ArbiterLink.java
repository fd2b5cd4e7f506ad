package safekit.node.module;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.message.Message;
import safekit.core.mirror.Event;
import safekit.core.protection.LockAnswer;
import safekit.core.protection.LockRequest;
import safekit.core.protection.Protection;
import safekit.node.module.arbiter.ArbiterClient;
import safekit.node.module.arbiter.ArbiterRoute;
import safekit.node.setup.ModuleSetup;

/** Connects the state machine of a mirror with the arbiter that is configured now, if any. */
final class ArbiterLink {
    private final ModuleParts parts;
    private final ModuleLoop<Event> loop;
    private volatile @Nullable ArbiterClient client;

    ArbiterLink(ModuleParts parts, ModuleLoop<Event> loop) {
        this.parts = parts;
        this.loop = loop;
    }

    /** Changes to the arbiter and the cluster of this setup. */
    void use(ModuleSetup setup) {
        boolean hadArbiter = client != null;
        close();
        Protection protection = setup.settings().protection();
        if (protection.isArbiter()) {
            client = open(setup, protection.arbiter());
        } else if (hadArbiter) {
            loop.post(
                    () -> {
                        parts.board().remove(Protection.ARBITER_STATE);
                        parts.board().remove(Protection.ARBITER_LOCK);
                    });
        }
    }

    private ArbiterClient open(ModuleSetup setup, String node) {
        List<String> pair = List.of(setup.nodeName(), setup.peerName());
        var target =
                new ArbiterClient.Target(
                        setup.home().name(),
                        setup.settings().node() == 0 ? pair : pair.reversed(),
                        Duration.ofNanos(setup.settings().protection().timeoutNanos()),
                        ArbiterRoute.all(
                                setup.home().home(), setup.cluster(), setup.nodeName(), node));
        return new ArbiterClient(
                target,
                this::answered,
                why -> parts.journal().write(Message.ARBITER_UNREACHABLE.line(node, why), 0));
    }

    private void answered(LockAnswer answer) {
        loop.raiseIfRoom(now -> new Event.ArbiterAnswered(now, answer));
    }

    void tell(LockRequest request) {
        ArbiterClient open = client;
        if (open != null) {
            open.tell(request);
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
