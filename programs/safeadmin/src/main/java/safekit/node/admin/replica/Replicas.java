package safekit.node.admin.replica;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.replica.ReplicaStore;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.diagnostics.status.ReplicaVerdict;
import safekit.core.ha.site.StartGate;
import safekit.core.replication.replica.DrillResult;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaOptions;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.core.replication.replica.ScrubResult;
import safekit.core.web.SharedState;
import safekit.linux.mount.MountOptions;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.store.SharedEntries;

/** The settings and promotions of replicas, among the entries that all nodes share. */
record Replicas(SharedEntries entries) {
    /**
     * Unlike a removal, a new value also overrides a promotion that this node has never heard of.
     */
    private static final String ENDED = "ended ";

    private static final int MAX_MARKS = 20;

    static final String MOUNT = "mount";
    static final String CONSENT = "consent";
    static final String NOTICE = "notice";

    public record Marks(List<ReplicaStore.Mark> all) {}

    /** None while the entries are unreadable, which status reports. */
    List<ReplicaVerdict> all() throws IOException {
        var all = new ArrayList<ReplicaVerdict>();
        Set<String> keys = entries.isReadable() ? entries.all().keySet() : Set.of();
        for (String module :
                keys.stream()
                        .filter(key -> key.startsWith(SharedTargets.REPLICA))
                        .map(key -> key.split("/", -1)[1])
                        .distinct()
                        .toList()) {
            ReplicaPlan plan = find(module);
            if (plan != null) {
                all.add(new ReplicaVerdict(plan, promotion(module)));
            }
        }
        return all;
    }

    /** A promotion overrides whatever the pair has changed before it learned of it. */
    @Nullable ReplicaPlan find(String module) throws IOException {
        Promotion promotion = promotion(module);
        return promotion != null ? promotion.plan() : configured(module);
    }

    /** The plan as the pair has set it. */
    @Nullable ReplicaPlan configured(String module) throws IOException {
        return read(ReplicaPlan.class, module, "plan");
    }

    boolean wasConfigured(String module) throws IOException {
        return entries.entry(key(module, "plan")) != null;
    }

    /** The node on which a failback was started, while it runs. */
    @Nullable String consent(String module) throws IOException {
        return entries.all().get(key(module, CONSENT));
    }

    void setConsent(String module, @Nullable String node) throws IOException {
        entries.put(key(module, CONSENT), node);
    }

    BucketNotice.@Nullable Permit permit(String module) throws IOException {
        return read(BucketNotice.Permit.class, module, NOTICE);
    }

    void setPermit(String module, BucketNotice.@Nullable Permit permit) throws IOException {
        entries.put(key(module, NOTICE), permit == null ? null : Json.write(permit));
    }

    ReplicaPlan required(String module) throws IOException, CommandFailed {
        ReplicaPlan plan = find(module);
        if (plan == null) {
            throw new CommandFailed(Code.NOT_FOUND, module + " has no replica")
                    .advise("see %s", "safekit help replica add");
        }
        return plan;
    }

    @Nullable Promotion promotion(String module) throws IOException {
        return read(Promotion.class, module, "promotion");
    }

    void requireNotPromoted(String module) throws IOException, CommandFailed {
        Promotion promotion = promotion(module);
        if (promotion != null) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the replica of %s on %s is promoted"
                                    .formatted(module, promotion.plan().node()))
                    .advise("first run %s", "safekit replica failback -m " + module);
        }
    }

    void setPlan(String module, @Nullable ReplicaPlan plan) throws IOException {
        entries.put(key(module, "plan"), plan == null ? null : Json.write(plan));
        if (plan == null) {
            for (String name :
                    List.of("options", "drill", "scrub", "marks", MOUNT, CONSENT, NOTICE)) {
                entries.put(key(module, name), null);
            }
        }
    }

    ReplicaOptions options(String module) throws IOException {
        return Objects.requireNonNullElse(
                read(ReplicaOptions.class, module, "options"), ReplicaOptions.DEFAULTS);
    }

    void setOptions(String module, ReplicaOptions options) throws IOException {
        DrillResult last = drill(module);
        // An application that cannot start without a network would never end that failure.
        if (options.drill().isEmpty()
                && !options(module).drill().isEmpty()
                && last != null
                && !last.failure().isEmpty()) {
            entries.put(key(module, "drill"), null);
        }
        entries.put(
                key(module, "options"),
                options.equals(ReplicaOptions.DEFAULTS) ? null : Json.write(options));
    }

    @Nullable DrillResult drill(String module) throws IOException {
        return read(DrillResult.class, module, "drill");
    }

    void setDrill(String module, DrillResult result) throws IOException {
        entries.put(key(module, "drill"), Json.write(result));
    }

    ScrubResult scrub(String module) throws IOException {
        return Objects.requireNonNullElse(
                read(ScrubResult.class, module, "scrub"), ScrubResult.NONE);
    }

    void setScrub(String module, ScrubResult result) throws IOException {
        entries.put(key(module, "scrub"), Json.write(result));
    }

    /** The newest first. */
    List<ReplicaStore.Mark> marks(String module) throws IOException {
        Marks marks = read(Marks.class, module, "marks");
        return marks == null ? List.of() : marks.all();
    }

    void mark(String module, String kind) throws IOException {
        var all = new ArrayList<>(marks(module));
        all.addFirst(new ReplicaStore.Mark(kind, RecoveryPoint.timeOf(System.currentTimeMillis())));
        entries.put(
                key(module, "marks"),
                Json.write(new Marks(all.stream().limit(MAX_MARKS).toList())));
    }

    StartGate gate(String module) throws IOException {
        return new StartGate(promotion(module), soleCopy(module), Set.of());
    }

    /** The record of a promotion or of its end, with its version. */
    SharedState.Entry promotionEntry(String module) throws IOException {
        return Objects.requireNonNullElse(
                entries.entry(key(module, "promotion")), new SharedState.Entry(0, null));
    }

    /** Records a promotion with this version, so that any later record overrides it. */
    void adoptPromotion(Promotion promotion, long version) throws IOException {
        entries.adopt(
                key(promotion.plan().module(), "promotion"),
                new SharedState.Entry(version, Json.write(promotion)));
    }

    MountOptions mountOptions(String module) throws IOException {
        return Objects.requireNonNullElse(
                read(MountOptions.class, module, MOUNT), MountOptions.NONE);
    }

    void setMountOptions(String module, MountOptions options) throws IOException {
        if (!options.equals(mountOptions(module))) {
            entries.put(
                    key(module, MOUNT),
                    options.equals(MountOptions.NONE) ? null : Json.write(options));
        }
    }

    void setPromotion(String module, @Nullable Promotion promotion) throws IOException {
        entries.put(
                key(module, "promotion"),
                promotion == null ? ENDED + Instant.now() : Json.write(promotion));
    }

    /** The node to which a failback has returned, until its peer has given up its data. */
    @Nullable String soleCopy(String module) throws IOException {
        return entries.all().get(key(module, "sole"));
    }

    void setSoleCopy(String module, @Nullable String node) throws IOException {
        entries.put(key(module, "sole"), null); // The same value would keep its old version.
        entries.put(key(module, "sole"), node);
    }

    /**
     * Exchanges the entries with all nodes, and fails unless this one is among those that were
     * reached.
     */
    void exchange(String node) throws IOException, CommandFailed {
        exchange(node, _ -> true);
    }

    /** The same with this node and only some of the others. */
    void exchange(String node, Predicate<String> others) throws IOException, CommandFailed {
        String failure = entries.exchangeWithAll(others.or(node::equals)).get(node);
        if (failure != null) {
            throw new CommandFailed(Code.UNREACHABLE, node + " cannot be reached").because(failure);
        }
    }

    /** Fails while the entries are unreadable, because a promotion must never seem to be over. */
    private <T extends Record> @Nullable T read(Class<T> type, String module, String name)
            throws IOException {
        return parse(type, entries.all().get(key(module, name)));
    }

    static <T extends Record> @Nullable T parse(Class<T> type, @Nullable String json)
            throws IOException {
        return json == null || json.startsWith(ENDED) ? null : Json.read(type, json);
    }

    private static String key(String module, String name) {
        return SharedTargets.REPLICA + module + "/" + name;
    }
}
