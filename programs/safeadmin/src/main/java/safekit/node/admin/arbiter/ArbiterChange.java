package safekit.node.admin.arbiter;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import safekit.api.CommandFailed;
import safekit.api.Comparison;
import safekit.api.Done;
import safekit.api.catalog.ArbiterOperations;
import safekit.api.catalog.ClusterOperations;
import safekit.api.catalog.LockOperations;
import safekit.core.base.BucketUrl;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.network.ProtectionText;
import safekit.core.ha.protection.Protection;
import safekit.node.admin.config.local.ProtectionCheck;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.BucketArguments;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;
import safekit.node.bucket.BucketAccess;
import safekit.node.bucket.LockLocation;

/**
 * Carries out {@code arbiter add} and {@code arbiter remove}: edits userconfig.xml, and applies it
 * on both nodes of the mirror or on neither. Thread-safe.
 */
public record ArbiterChange(DaemonContext context, Buckets buckets) {
    /** The values of {@code arbiter.lock} with which the arbiter can decide. */
    private static final Set<String> WORKING = Set.of("free", "local", "remote");

    public synchronized void add(Call call) throws IOException, CommandFailed {
        String typed = call.get(ArbiterOperations.NODE);
        BucketUrl bucket = BucketUrl.isMeant(typed) ? BucketArguments.url(typed) : null;
        String arbiter = bucket == null ? typed : bucket.toString();
        ConfiguredMirror mirror = mirror(call.module());
        var check = new ProtectionCheck(context.home(), context.cluster().required());
        check.requireSuitable(arbiter, mirror.pair());
        Arbiter before = mirror.heart().arbiter();
        boolean isNew = before == null || !before.name().equals(arbiter);
        if (bucket == null) {
            BucketArguments.warnIgnored(call);
            check.requireReachable(List.of(arbiter));
        } else if (!isNew) {
            NodeSession.Opener sessions = context.client().sessions(call);
            buckets.prepare(mirror.name(), bucket, false, mirror.pair(), sessions, call);
        }
        if (!isNew && !mirror.protectionsDiffer()) {
            call.step("%s is already the arbiter of %s".formatted(arbiter, mirror.name()));
            awaitProtection(mirror, arbiter, 0, call);
            return;
        }
        mirror.requireChangeable("arbiter", call);
        check.requireReachable(mirror.pair());
        if (isNew) {
            prepare(arbiter, mirror.name(), mirror.pair(), call);
        }
        Duration timeout =
                before == null ? Arbiter.defaultTimeout(mirror.heart()) : before.timeout();
        long startMicros = ConfiguredMirror.nowMicros();
        mirror.apply(xml -> ProtectionText.withArbiter(xml, arbiter, timeout), call);
        buckets.keepOnly(mirror.name(), arbiter);
        awaitProtection(mirror, arbiter, isNew ? startMicros : 0, call);
    }

    /** What {@link #add} would change. It contacts no arbiter. */
    public Comparison compare(Call call) throws IOException, CommandFailed {
        Arbiter current = mirror(call.module()).heart().arbiter();
        String before = current == null ? "" : current.name();
        String typed = call.get(ArbiterOperations.NODE);
        if (!BucketUrl.isMeant(typed)) {
            BucketArguments.warnIgnored(call);
            return Comparison.of(Map.of("arbiter", before), Map.of("arbiter", typed), Set.of());
        }
        String url = BucketArguments.url(typed).toString();
        LockLocation lock = LockLocation.find(context.home(), call.module(), url);
        BucketAccess stored = lock == null ? BucketAccess.DEFAULTS : lock.access();
        return Comparison.of(
                Map.of("arbiter", before, "access", Json.members(stored)),
                Map.of(
                        "arbiter",
                        url,
                        "access",
                        Json.members(BucketArguments.access(call, stored))),
                Set.of("access.accessKey", "access.secretKey"));
    }

    public synchronized void remove(Call call) throws IOException, CommandFailed {
        ConfiguredMirror mirror = mirror(call.module());
        if (mirror.heart().arbiter() == null && !mirror.protectionsDiffer()) {
            call.step(mirror.name() + " has no arbiter");
            return;
        }
        mirror.requireChangeable("arbiter", call);
        mirror.apply(ProtectionText::withoutArbiter, call);
        buckets.keepOnly(mirror.name(), "");
        call.step(
                mirror.heart().witness() != null || mirror.heart().fencing() != null
                        ? mirror.name() + " no longer has an arbiter"
                        : "%1$s no longer has an arbiter. %2$s. To protect it with the gateway, run: safekit witness add -m %1$s"
                                .formatted(mirror.name(), mirror.risk()));
    }

    /** Readies a new arbiter, without any lock that it may still store from an earlier use. */
    public void prepare(String arbiter, String module, List<String> pair, Call call)
            throws IOException, CommandFailed {
        NodeSession.Opener sessions = context.client().sessions(call);
        if (BucketUrl.isMeant(arbiter)) {
            buckets.prepare(module, BucketArguments.url(arbiter), true, pair, sessions, call);
            return;
        }
        var forget = LockOperations.FORGET.forModule(module);
        sessions.call(arbiter, call.request(forget));
        Done _ =
                context.handlers()
                        .invoke(
                                ClusterOperations.RESTRICT_UNUSED
                                        .arguments()
                                        .with(ClusterOperations.NODE, arbiter),
                                call);
    }

    private ConfiguredMirror mirror(String name) throws IOException, CommandFailed {
        return ConfiguredMirror.find(context, name, "an arbiter");
    }

    /**
     * @param sinceMicros older values of the lock belong to the previous arbiter
     */
    private void awaitProtection(ConfiguredMirror mirror, String node, long sinceMicros, Call call)
            throws IOException {
        String name = mirror.name();
        if (!context.runs(name)) {
            call.step(
                    "The arbiter %s protects %s once the module has been started on both nodes"
                            .formatted(node, name));
            return;
        }
        if (mirror.await(Protection.ARBITER_LOCK, WORKING::contains, sinceMicros, call)) {
            call.step("The arbiter %s protects %s from split brain".formatted(node, name));
        } else {
            call.warn(
                    ("Warning: both nodes must register with the arbiter %s before %s can fail"
                                    + " over, and that has not happened yet. Start the module"
                                    + " on both nodes, then check safekit status")
                            .formatted(node, name));
        }
    }
}
