package safekit.api.level;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.api.Operation;
import safekit.api.Parameter;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.ChangeOperations;
import safekit.api.catalog.ClusterOperations;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.ImportOperations;
import safekit.api.catalog.InitOperations;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.catalog.ServiceOperations;
import safekit.api.catalog.UpgradeOperations;
import safekit.api.catalog.WitnessOperations;
import safekit.core.protocol.link.LinkHandshake;

/**
 * What this release has added to the requests between nodes, and so cannot ask of a node that runs
 * the previous one (docs/protocol/orders.md). Each release begins with empty lists.
 */
public final class ProtocolLevels {
    private static final Set<String> NEW_OPERATIONS =
            Stream.<Operation<?>>of(
                            ChangeOperations.ALLOW_UNENCRYPTED,
                            ChangeOperations.DECLARE_LOCAL,
                            ChangeOperations.INTERRUPTION,
                            ClusterOperations.RESTRICT,
                            ClusterOperations.RESTRICT_UNUSED,
                            ClusterOperations.TRUST,
                            ControlOperations.KEEP,
                            ControlOperations.KEEP_FACTS,
                            ControlOperations.KEEP_HERE,
                            ControlOperations.KEEP_YIELD,
                            HistoryOperations.CHANGES,
                            HistoryOperations.CREATE,
                            HistoryOperations.DATA_SIZE,
                            HistoryOperations.DELETE,
                            HistoryOperations.DISABLE,
                            HistoryOperations.DISCARD,
                            HistoryOperations.DOWNLOAD,
                            HistoryOperations.ENABLE,
                            HistoryOperations.EXPORT,
                            HistoryOperations.FEED,
                            HistoryOperations.FILES,
                            HistoryOperations.KEEP,
                            HistoryOperations.LIST,
                            HistoryOperations.MARK,
                            HistoryOperations.MEASURE,
                            HistoryOperations.PATCH,
                            HistoryOperations.POINTS,
                            HistoryOperations.PREPARE,
                            HistoryOperations.RESTORE,
                            HistoryOperations.ROLLBACK,
                            HistoryOperations.SHELL,
                            HistoryOperations.SHELL_COMMAND,
                            HistoryOperations.SPARE,
                            HistoryOperations.TAKE,
                            ImportOperations.COMMIT,
                            ImportOperations.CUTOVER,
                            ImportOperations.PROBE_MAC,
                            ImportOperations.RESUME,
                            InitOperations.CHECK_TEMPLATE,
                            MonitoringOperations.HEALTHCHECK_DISKS,
                            ReplicationOperations.MERGE_ACLS,
                            ServiceOperations.RECEIVE_MAIL,
                            UpgradeOperations.UPGRADE_REPAIR,
                            UpgradeOperations.UPGRADE_REPAIRS,
                            WitnessOperations.ADD,
                            WitnessOperations.REMOVE,
                            WitnessOperations.TRIAL)
                    .map(Operation::name)
                    .collect(Collectors.toUnmodifiableSet());

    /** A node ignores keys that it does not know. These are the new ones that must take effect. */
    private static final Map<String, List<Parameter<?>>> NEW_PARAMETERS =
            Map.of(
                    BackupOperations.SET.name(),
                    List.of(BackupOperations.DRILL_SCHEDULE),
                    ReplicaOperations.FAILBACK.name(),
                    List.of(ReplicaOperations.DISCARD_EXCESS),
                    InitOperations.INIT.name(),
                    List.of(
                            InitOperations.WITNESS,
                            InitOperations.UNENCRYPTED,
                            InitOperations.HISTORY));

    private ProtocolLevels() {}

    /**
     * The lowest protocol level that can carry out a request.
     *
     * @param words the operation's name, and its {@code key=value} words
     */
    public static int neededFor(List<String> words) {
        String name = words.getFirst();
        boolean isNew =
                NEW_OPERATIONS.contains(name)
                        || NEW_PARAMETERS.getOrDefault(name, List.of()).stream()
                                .map(each -> each.key() + "=")
                                .anyMatch(key -> words.stream().anyMatch(w -> w.startsWith(key)));
        return isNew ? LinkHandshake.LEVEL : LinkHandshake.OLDEST;
    }
}
