package safekit.core.diagnostics.problem;

import static safekit.core.diagnostics.problem.Severity.CRITICAL;
import static safekit.core.diagnostics.problem.Severity.NOTICE;
import static safekit.core.diagnostics.problem.Severity.WARNING;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The kinds of problem, with their usual severity. Scripts rely on these names. */
public enum ProblemCode {
    // Cluster
    NO_CLUSTER(WARNING, Trait.REQUESTED),
    CLUSTER_NOT_APPLIED(WARNING),
    NO_MODULE(WARNING, Trait.REQUESTED),
    NODE_UNREACHABLE(WARNING),
    NODE_ADDRESS_MISSING(WARNING),
    NAME_UNRESOLVED(WARNING),
    CHECK_FAILED(WARNING),
    LOG_UNWRITABLE(WARNING),
    OTHER(WARNING),

    // Module states
    NOT_CONFIGURED(NOTICE, Trait.REQUESTED),
    NEVER_STARTED(WARNING, Trait.REQUESTED),
    STOPPED_ON_REQUEST(WARNING, Trait.REQUESTED),
    STOPPED(WARNING, Trait.EFFECT),
    CHANGING_STATE(WARNING, Trait.TRANSIENT, Trait.EFFECT),
    WAITING(WARNING, Trait.EFFECT),
    START_BLOCKED(WARNING),
    STATE_UNKNOWN(WARNING),
    MODULE_NOT_RESPONDING(WARNING),
    CONFIGURATION_DIFFERS(WARNING),
    TEMPLATE_UPDATE(NOTICE),
    UNSAFE_SCRIPT(WARNING),

    // Applications
    START_SCRIPT_FAILED(WARNING, Trait.CAUSE),
    START_SCRIPT_WAITING(WARNING, Trait.CAUSE),
    CHECKER_DOWN(WARNING, Trait.CAUSE),
    CHECKER_BROKEN(WARNING),
    SERVICE_DOWN(WARNING, Trait.CAUSE),
    PROCESS_DOWN(WARNING, Trait.CAUSE),
    APPLICATION_DOWN(CRITICAL, Trait.EFFECT),
    APPLICATION_STARTING(WARNING, Trait.CAUSE, Trait.TRANSIENT),
    APPLICATION_OVERLOADED(WARNING),
    APPLICATION_ERROR(WARNING, Trait.CAUSE),
    APPLICATION_FAILING(WARNING, Trait.CAUSE),
    APPLICATION_HANDED_OVER(NOTICE),
    RECENT_RESTARTS(NOTICE),
    UNIT_FAILED(WARNING, Trait.INNER),
    CONTAINER_FAILING(WARNING, Trait.INNER),
    PORT_LOST(WARNING, Trait.INNER),
    PORT_CLOSED(NOTICE, Trait.INNER),

    // Failover
    HEARTBEAT_DOWN(WARNING),
    HEARTBEAT_MISSING(WARNING, Trait.PEER),
    FAILOVER_PENDING(CRITICAL, Trait.PEER, Trait.TRANSIENT),
    FAILOVER_RUNNING(CRITICAL, Trait.CAUSE, Trait.PEER, Trait.TRANSIENT),
    FAILOVER_DONE(NOTICE),
    TAKING_OVER(CRITICAL, Trait.TRANSIENT, Trait.EFFECT),
    PRIMARY_UNKNOWN(WARNING, Trait.PEER),
    MIRROR_STOPPED(CRITICAL, Trait.EFFECT),
    MIRROR_STOPPED_ON_REQUEST(WARNING, Trait.REQUESTED),
    FIRST_PRIMARY_NEEDED(WARNING, Trait.REQUESTED),
    IMPORT_PENDING(WARNING, Trait.REQUESTED),
    IMPORT_RUNNING(WARNING, Trait.REQUESTED),
    WAITING_FOR_PEER(WARNING, Trait.PEER),
    WAITING_FOR_HEARTBEATS(WARNING),

    // Failover drills
    DRILL_MISSING(WARNING),
    DRILL_OUTDATED(WARNING),
    DRILL_FAILED(WARNING),
    DRILL_RUNNING(NOTICE),
    DRILL_RESTORING(NOTICE),
    DRILL_REFUSED(WARNING),
    DRILL_INTERRUPTED(WARNING),
    DRILL_START_FAILED(WARNING),
    DRILL_PROBE_FAILED(WARNING),
    DRILL_TIMEOUT(WARNING),
    DRILL_WRITE_LOST(WARNING),
    DRILL_COPIES_DIFFER(WARNING),
    ISOLATED_DRILL_RUNNING(NOTICE),
    ISOLATED_DRILL_FAILED(WARNING),
    ISOLATED_DRILL_INCONCLUSIVE(WARNING),
    ISOLATED_DRILL_OVERDUE(WARNING),

    // Split brain and protection
    SPLIT_BRAIN(CRITICAL),
    SPLIT_BRAIN_UNRESOLVED(CRITICAL),
    SPLIT_BRAIN_CHOICE(CRITICAL),
    WRITES_BLOCKED(CRITICAL, Trait.PEER),
    WAITING_FOR_ARBITER(WARNING),
    LOCK_HELD_BY_PEER(WARNING, Trait.PEER),
    WAITING_FOR_WITNESS(WARNING),
    WAITING_FOR_FENCING(WARNING),
    ARBITER_UNREACHABLE(WARNING, Trait.PEER),
    ARBITER_UNCONFIRMED(WARNING),
    ARBITER_LOCK_STUCK(WARNING),
    ARBITER_CANNOT_WRITE(WARNING),
    BUCKET_FAILS(WARNING),
    BUCKET_LOCK_REPLACED(WARNING),
    FENCE_AGENT_FAILS(WARNING),
    NO_PROTECTION(WARNING, Trait.STANDING),
    WITNESS_ONLY(WARNING, Trait.STANDING),
    WITNESS_FAILS(WARNING),
    WITNESS_UNREACHABLE(WARNING),
    WATCHDOG_OFF(WARNING),
    WATCHDOG_UNUSABLE(WARNING),
    WATCHDOG_TIMEOUT_SHORT(WARNING),
    WATCHDOG_EXPIRED(WARNING),

    // Replication
    RESYNCING(WARNING, Trait.TRANSIENT),
    PAIR_UNCONFIRMED(WARNING, Trait.TRANSIENT),
    SINGLE_COPY(WARNING, Trait.PEER),
    SECOND_NODE_MISSING(WARNING),
    DEGRADED(WARNING),
    REPLICATION_FAILS(WARNING),
    QUARANTINE_FULL(WARNING),
    DISK_HANGS(WARNING, Trait.CAUSE),
    DISK_FAILS(WARNING, Trait.CAUSE),
    VOLUME_MISSING(WARNING, Trait.CAUSE),
    WAITING_FOR_VOLUME(CRITICAL, Trait.EFFECT),
    DATA_NOT_REPLICATED(WARNING, Trait.STAYS_BEHIND),
    STANDBY_DIFFERS(WARNING, Trait.STAYS_BEHIND),
    FILES_STAY_BEHIND(WARNING, Trait.STANDING),
    UNENCRYPTED_COPY(WARNING, Trait.STANDING),
    STANDBY_LACKS_PACKAGES(WARNING),
    FILE_NOT_SYNCED(WARNING),
    NODE_PATH_REPLICATED(WARNING),
    COPIES_DIFFER(WARNING),
    BYPASS_BY_MOUNT(WARNING),
    BYPASS_BY_PROCESS(WARNING),
    STALE_MOUNT(WARNING),
    QUARANTINE(NOTICE),
    IMAGE_FAILED(CRITICAL, Trait.CAUSE),
    IMAGE_DAMAGED(CRITICAL, Trait.CAUSE),
    IMAGE_WRITES_LOST(WARNING, Trait.EVENT),
    IMAGE_HIDES_FILES(WARNING),
    IMAGE_NEARLY_FULL(WARNING),
    IMAGE_EXCEEDS_VOLUME(WARNING),
    IMAGE_ORIGINALS_KEPT(NOTICE),
    BACKUP_RUNNING(NOTICE),
    BACKUP_SKIPS_DATA(WARNING),
    BACKUP_FAILED(WARNING),
    BACKUP_WITHOUT_CREDENTIALS(WARNING),
    BACKUP_OVERDUE(WARNING),
    BACKUP_MISDATED(WARNING),
    BACKUP_NEEDS_SECONDARY(WARNING),
    BACKUP_DAMAGED(WARNING),
    BACKUP_CLEANUP_FAILED(WARNING),
    BACKUP_DRILL_FAILED(WARNING),
    BACKUP_NEEDS_SPACE(WARNING),
    BACKUP_NEEDS_RESTIC(WARNING, Trait.STANDING),
    RESTORE_INTERRUPTED(CRITICAL),
    HISTORY_FAILS(WARNING),
    HISTORY_FULL(WARNING),
    HISTORY_PAUSED(WARNING),
    REPLICA_LAGGING(WARNING),
    REPLICA_FAILS(WARNING),
    REPLICA_UNFIT(WARNING),
    REPLICA_DAMAGED(WARNING),
    REPLICA_STORE_FULL(WARNING),
    REPLICA_COPY_KEPT(NOTICE),
    REPLICA_WITHOUT_PAIR(CRITICAL),
    WAITING_FOR_REPLICA(CRITICAL),
    REPLICA_MOVING(WARNING, Trait.REQUESTED),
    REPLICA_PROMOTED(WARNING),
    REPLICA_MOVE_INTERRUPTED(CRITICAL),

    // Planned work
    MAINTENANCE(WARNING, Trait.REQUESTED),
    MAINTENANCE_OVERDUE(WARNING),
    MAINTENANCE_BLOCKED(WARNING),
    MAINTENANCE_COMMAND(WARNING, Trait.REQUESTED),
    MAINTENANCE_COMMAND_ENDED(WARNING),
    PACKAGES_DELAY_START(CRITICAL),
    PACKAGES_INSTALLING(WARNING, Trait.REQUESTED),
    MAINTENANCE_NOT_APPLIED(WARNING),
    REPAIR(CRITICAL),
    NODE_DRAINED(WARNING, Trait.REQUESTED),
    DRAINED_NODE_ACTIVE(WARNING),
    SWITCHED_OFF(NOTICE),
    ACKNOWLEDGED(NOTICE),

    // Web service and notifications
    WEB_SERVICE_DOWN(WARNING),
    WEB_FILE_INVALID(WARNING),
    WEB_SETTINGS_REPLACED(NOTICE),
    CERTIFICATE_DATES(WARNING),
    CERTIFICATE_UNUSABLE(WARNING),
    CERTIFICATE_NOT_ISSUED(WARNING),
    CA_UNCONSTRAINED(NOTICE),
    CA_EXCLUDES_NAME(NOTICE),
    NOTIFICATION_TARGET_FAILS(WARNING, Trait.DELIVERY),
    NOTIFIER_DOWN(WARNING, Trait.DELIVERY),
    NOTIFICATION_NO_TARGET(WARNING, Trait.DELIVERY),
    NOTIFICATION_FILE_INVALID(WARNING, Trait.DELIVERY),
    NOTIFICATIONS_NOT_COLLECTED(WARNING, Trait.DELIVERY),
    NOTIFICATION_TARGET_REPLACED(NOTICE),

    // Health check
    HEALTH_CHECK_FAILS(WARNING),
    HEALTH_CHECK_PENDING(WARNING),
    HEALTH_CHECK_INCOMPLETE(WARNING),
    NODE_NOT_COMPARED(WARNING),
    NODE_TOO_OLD(WARNING),
    NODE_LACKS_MODULE(WARNING),
    NO_STANDBY(WARNING),
    NO_PRIMARY(WARNING),
    STANDBY_NOT_READY(WARNING),
    REQUIREMENT_MISSING(WARNING),
    OWNERS_DIFFER(WARNING),
    SERVICE_ON_SECONDARY(WARNING),
    SERVICE_ENABLED(WARNING),
    SERVICE_MASKED(WARNING),
    SERVICE_INVALID(WARNING),
    SERVICE_MISSING(WARNING),
    SERVICE_FILE_MISSING(WARNING),
    PACKAGE_BROKEN(WARNING),
    PACKAGES_DIFFER(WARNING),
    COLLATIONS_DIFFER(WARNING),
    SERVICE_FILES_DIFFER(WARNING),
    VOLUME_UNMOUNTED(WARNING),
    VOLUME_READ_ONLY(WARNING),
    VOLUME_FULL(WARNING),
    VOLUME_NEARLY_FULL(WARNING),
    VOLUME_TOO_SMALL(WARNING),
    FILESYSTEMS_DIFFER(WARNING),
    APPARMOR_DENIAL(WARNING),
    SELINUX_DENIAL(WARNING),
    SELINUX_LABEL_WRONG(WARNING),
    MTU_DIFFERS(WARNING),
    TCP_PORT_BLOCKED(WARNING),
    UDP_PORT_BLOCKED(WARNING),
    FIREWALLS_DIFFER(WARNING),
    CLOCKS_DIFFER(WARNING),
    SINGLE_NETWORK(WARNING),
    NODE_NOT_RESTRICTED(WARNING),
    NOT_STARTED_AT_BOOT(WARNING),
    SHARED_STORAGE_UNFENCED(WARNING),
    NFS_NEEDS_IMAGE(WARNING),
    IMAGE_CACHE_UNLIMITED(WARNING),
    NOTIFICATIONS_OFF(WARNING),
    APPLICATION_NOT_MONITORED(WARNING);

    /** How a kind of problem relates to others, and to what an administrator has done. */
    public enum Trait {
        /** Its item is a path that a failover would leave behind. */
        STAYS_BEHIND,
        /** A failure that explains the {@link #EFFECT}s of its module on its node. */
        CAUSE,
        /** A module state that can result from a {@link #CAUSE}. */
        EFFECT,
        /** Its item is another node. If that node is unreachable, this is a consequence. */
        PEER,
        /** An administrator has asked for it, or has not finished setting something up. */
        REQUESTED,
        /** It concerns a part of a server or engine, and moves with it to the other node. */
        INNER,
        /** A risk of the configuration, which does not keep the secondary from taking over. */
        STANDING,
        /** It reports what happened at its {@code time}, and each time needs an acknowledgement. */
        EVENT,
        /** It normally ends by itself. */
        TRANSIENT,
        /** Its node may be unable to send notifications. */
        DELIVERY
    }

    public static final String MANUAL_PAGE = "problems.md";

    private final Severity severity;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is unmodifiable.
    private final Set<Trait> traits;

    ProblemCode(Severity severity, Trait... traits) {
        this.severity = severity;
        this.traits = Set.of(traits);
    }

    /** Empty for a name that this version does not know. */
    public static Optional<ProblemCode> find(String name) {
        return Arrays.stream(values()).filter(each -> each.name().equals(name)).findFirst();
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** The page and anchor of its entry in the manual. */
    public String manual() {
        return MANUAL_PAGE + "#" + name().toLowerCase(Locale.ROOT);
    }

    /** A problem of this kind that concerns no particular node or module yet. */
    public Problem problem() {
        return new Problem(
                this,
                severity,
                new Problem.Subject("", "", ""),
                Map.of(),
                0,
                List.of(),
                Impact.NONE,
                null);
    }

    /** A problem of this kind on the given node. */
    public Problem on(String node) {
        return problem().on(node);
    }

    /** A problem of this kind on the node that reports it. */
    public Problem here() {
        return on(Problem.REPORTER);
    }
}
