package safekit.core.diagnostics.health;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.Errd;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.replication.Paths;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.ha.drill.DrillPlan;
import safekit.core.ha.drill.DrillRecord;

/** Finds settings that do no harm today, but will let the application down after a failure. */
public final class SetupChecks {
    private static final Pattern EXPORT = Pattern.compile("(?m)^\\h*(\"/[^\"]*\"|/\\S*)");

    private SetupChecks() {}

    /** The risks of a module on this node. */
    public static List<Fact> of(String module, ModuleConfig config, boolean startsAtBoot) {
        var risks = new ArrayList<Problem>();
        if (!startsAtBoot) {
            risks.add(
                    ProblemCode.NOT_STARTED_AT_BOOT.here().fixedBy("safekit boot on -m " + module));
        }
        if (config.user() != null && !monitorsApplication(config)) {
            risks.add(ProblemCode.APPLICATION_NOT_MONITORED.problem());
        }
        return risks.stream().<Fact>map(Fact.Risk::new).toList();
    }

    /**
     * Finds NFS exports of replicated directories that have no image.
     *
     * @param exports text in the format of /etc/exports
     */
    public static List<Fact> ofExports(ModuleConfig config, String exports) {
        return EXPORT.matcher(exports)
                .results()
                .map(found -> Paths.normal(found.group(1).replace("\"", "").replace("\\040", " ")))
                .distinct()
                .filter(path -> isReplicatedWithoutImage(config, path))
                .<Fact>map(path -> new Fact.Risk(ProblemCode.NFS_NEEDS_IMAGE.here().about(path)))
                .toList();
    }

    private static boolean isReplicatedWithoutImage(ModuleConfig config, String path) {
        return config.directories().stream()
                .anyMatch(each -> !each.hasImage() && Paths.contains(each.directory(), path));
    }

    /** The risk that a bulk load into an image fills the memory, which stalls the primary. */
    public static List<Fact> ofDirtyLimit(ModuleConfig config, boolean lacksLimit) {
        if (!lacksLimit || config.directories().stream().noneMatch(ReplicatedDirectory::hasImage)) {
            return List.of();
        }
        String set =
                "echo vm.dirty_bytes=268435456 >/etc/sysctl.d/90-safekit.conf"
                        + " && sysctl -p /etc/sysctl.d/90-safekit.conf";
        return List.of(new Fact.Risk(ProblemCode.IMAGE_CACHE_UNLIMITED.here().fixedBy(set)));
    }

    /** The risk that a failover goes unnoticed. */
    public static List<Fact> ofNotifications(boolean enabled) {
        return enabled
                ? List.of()
                : risk(ProblemCode.NOTIFICATIONS_OFF, "safekit help notification");
    }

    /** The risk that no drill has proved the failover of the configuration with this signature. */
    public static List<Fact> ofDrills(
            String module, ModuleConfig config, @Nullable DrillRecord stored, String signature) {
        if (config.mode() != Mode.MIRROR) {
            return List.of();
        }
        DrillRecord.Pass pass = stored == null ? null : stored.lastPass();
        if ((stored != null && stored.drill().foundFault())
                || (pass != null && pass.failedSince())) {
            return risk(ProblemCode.DRILL_FAILED, "safekit drill report -m " + module);
        }

        if (pass != null && pass.signature().equals(signature)) {
            return List.of();
        }
        return drillDue(
                pass == null ? ProblemCode.DRILL_MISSING : ProblemCode.DRILL_OUTDATED,
                module,
                config);
    }

    /** A drill needs an option unless the configuration says where the application answers. */
    private static List<Fact> drillDue(ProblemCode code, String module, ModuleConfig config) {
        String drill = "safekit drill -m " + module;
        boolean hasAddress = !config.virtualAddresses().isEmpty();
        if (hasAddress && DrillPlan.checkedPort(config, "").isPresent()) {
            return risk(code, drill);
        }
        Fix now = Fix.run(drill + (hasAddress ? " --port PORT" : " --probe COMMAND"));
        Fix later = Fix.run(drill).when("when.tcpChecker");
        return List.of(new Fact.Risk(code.problem().fixedBy(now, later)));
    }

    private static List<Fact> risk(ProblemCode code, String command) {
        return List.of(new Fact.Risk(code.problem().fixedBy(command)));
    }

    private static boolean monitorsApplication(ModuleConfig config) {
        Errd errd = config.errd();
        return (errd != null && !errd.processes().isEmpty())
                || config.checkers().stream()
                        .anyMatch(each ->
                                each instanceof Checker.Tcp
                                        || each instanceof Checker.Http
                                        || each instanceof Checker.Custom);
    }

    /** A risk that concerns no particular node is listed once. */
    static void compare(List<NodeFacts> nodes, CheckLog log) {
        var distinct = new LinkedHashMap<String, Problem>();
        for (NodeFacts node : nodes) {
            for (Fact.Risk risk : node.all(Fact.Risk.class)) {
                Problem problem = risk.problem().reportedBy(node.node());
                distinct.putIfAbsent(problem.id(), problem);
            }
        }
        for (Problem each : distinct.values()) {
            boolean endsBackups = each.code() == ProblemCode.BACKUP_NEEDS_RESTIC;
            log.add(endsBackups ? CheckResult.Level.ERROR : CheckResult.Level.WARN, each);
        }
    }
}
