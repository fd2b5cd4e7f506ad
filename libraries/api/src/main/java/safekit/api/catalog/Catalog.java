package safekit.api.catalog;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.Operation;
import safekit.core.base.Check;

/** The list of all operations. */
public final class Catalog {
    private static final Map<String, Operation<?>> BY_NAME = new LinkedHashMap<>();

    static {
        add(MonitoringOperations.SUBJECT);
        add(EventOperations.SUBJECT);
        add(MetricsOperations.SUBJECT);
        add(NotificationOperations.SUBJECT);
        add(SupportOperations.SUBJECT);
        add(ControlOperations.SUBJECT);
        add(JobOperations.SUBJECT);
        add(MaintenanceOperations.SUBJECT);
        add(SwitchOperations.SUBJECT);
        add(DrillOperations.SUBJECT);
        add(HistoryOperations.SUBJECT);
        add(BackupOperations.SUBJECT);
        add(ReplicaOperations.SUBJECT);
        add(UpgradeOperations.SUBJECT);
        add(CleanupOperations.SUBJECT);
        add(InitOperations.SUBJECT);
        add(ImportOperations.SUBJECT);
        add(ModuleOperations.SUBJECT);
        add(ChangeOperations.SUBJECT);
        add(ServiceOperations.SUBJECT);
        add(ReleaseOperations.SUBJECT);
        add(WitnessOperations.SUBJECT);
        add(ArbiterOperations.SUBJECT);
        add(FencingOperations.SUBJECT);
        add(ModuleFileOperations.SUBJECT);
        add(DeliveryOperations.SUBJECT);
        add(ClusterOperations.SUBJECT);
        add(LockOperations.SUBJECT);
        add(DraftOperations.SUBJECT);
        add(WebOperations.SUBJECT);
        add(CertificateOperations.SUBJECT);
        add(ReplicationOperations.SUBJECT);
        add(ImageOperations.SUBJECT);
        add(QuarantineOperations.SUBJECT);
        add(FarmOperations.SUBJECT);
        add(AccountOperations.SUBJECT);
        add(ProcessOperations.SUBJECT);
        add(CompareOperations.SUBJECT);
    }

    private Catalog() {}

    private static void add(Operation.Subject subject) {
        for (Operation<?> operation : subject.operations()) {
            if (BY_NAME.put(operation.name(), operation) != null) {
                throw new Check.BrokenInvariant("two operations are named " + operation.name());
            }
        }
    }

    /** All operations, including those between daemons. */
    public static List<Operation<?>> all() {
        return List.copyOf(BY_NAME.values());
    }

    /** Whether there is an operation with this name, and it has the trait. */
    public static boolean is(String name, Operation.Trait trait) {
        Operation<?> operation = find(name);
        return operation != null && operation.is(trait);
    }

    public static @Nullable Operation<?> find(String name) {
        return BY_NAME.get(name);
    }
}
