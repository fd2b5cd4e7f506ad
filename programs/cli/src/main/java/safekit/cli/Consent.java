package safekit.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.backup.RestorePlan;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.DrillOperations;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.ReleaseOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.control.ChangePlan;
import safekit.api.control.KeepPlan;
import safekit.api.release.ReleasePlan;
import safekit.core.protocol.local.LocalMessage.Request;

/**
 * Shows the plan of a drill, a restore, a release, a move between sites or a {@code keep}, and runs
 * it if the user agrees.
 */
final class Consent {
    private static final String YES = DrillOperations.YES.key() + "=on";
    private static final String ISOLATED = DrillOperations.ISOLATED.key() + "=on";
    private static final String DRY_RUN = Common.DRY_RUN.key() + "=on";

    private Consent() {}

    static boolean isNeeded(Operation<?> operation, List<String> words) {
        boolean interrupts =
                operation.resultType() == ChangePlan.class
                        || operation.resultType() == KeepPlan.class
                        || (operation.name().equals(DrillOperations.DRILL.name())
                                && !words.contains(ISOLATED))
                        || operation.name().equals(ReleaseOperations.RELEASE.name())
                        || operation.name().matches("replica (promote|failback)(-all)?")
                        || (isRestore(operation) && words.stream().noneMatch(Consent::isTarget));
        return interrupts && !words.contains(YES) && !words.contains(DRY_RUN);
    }

    private static boolean isRestore(Operation<?> operation) {
        return operation.name().equals(BackupOperations.RESTORE.name())
                || operation.name().equals(ReplicaOperations.RESTORE.name())
                || operation.name().equals(HistoryOperations.RESTORE.name())
                || operation.name().equals(HistoryOperations.ROLLBACK.name());
    }

    private static boolean isTarget(String word) {
        return word.startsWith(BackupOperations.TARGET.key() + "=");
    }

    static int ask(Path socket, Operation<?> operation, Request request)
            throws IOException, Client.NotRunning, InterruptedException {
        var plan = new ByteArrayOutputStream();
        int code = new Client(socket).ask(with(request, DRY_RUN), plan);
        plan.writeTo(System.out);
        System.out.flush();
        if (code != 0 || plan.toString(StandardCharsets.UTF_8).startsWith(ChangePlan.NOTHING)) {
            return code;
        }
        Request planned =
                isRestore(operation)
                                || RestorePlan.backupIn(plan.toString(StandardCharsets.UTF_8))
                                        .isPresent()
                        ? withPlannedBackup(
                                operation, request, plan.toString(StandardCharsets.UTF_8))
                        : request;
        if (plan.toString(StandardCharsets.UTF_8).startsWith(ReplicaOperations.LOSSLESS_PLAN)) {
            planned = with(planned, ReplicaOperations.PLANNED.key() + "=on");
        }
        Optional<String> target = ReleasePlan.targetIn(plan.toString(StandardCharsets.UTF_8));
        if (target.isPresent()) {
            planned = with(planned, ReleaseOperations.TARGET.key() + "=" + target.get());
        }
        Optional<String> other = KeepPlan.otherRoleIn(plan.toString(StandardCharsets.UTF_8));
        if (operation.resultType() == KeepPlan.class && other.isPresent()) {
            planned = with(planned, ControlOperations.OTHER_STATE.key() + "=" + other.get());
        }
        System.out.print("\nType yes to begin: ");
        System.out.flush();
        String answer = Terminal.lines(System.in).readLine();
        if (answer == null || !answer.strip().equalsIgnoreCase("yes")) {
            System.out.println("Nothing was changed. In a script, add --yes.");
            return Main.FAILURE;
        }
        return new Client(socket).ask(with(planned, YES));
    }

    private static Request withPlannedBackup(Operation<?> operation, Request request, String plan)
            throws IOException {
        String id =
                RestorePlan.backupIn(plan)
                        .orElseThrow(() -> new IOException("the plan names no backup"));
        var parameter =
                operation.equals(BackupOperations.RESTORE)
                        ? BackupOperations.BACKUP
                        : ReplicaOperations.POINT;
        return with(request, parameter.key() + "=" + id);
    }

    /** Replaces a word with the same key. */
    private static Request with(Request request, String word) {
        var words = new ArrayList<>(request.arguments());
        words.removeIf(each -> each.startsWith(word.substring(0, word.indexOf('=') + 1)));
        words.add(word);
        return new Request(request.user(), request.directory(), request.environment(), words);
    }
}
