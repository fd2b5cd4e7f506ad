package safekit.node.admin.drill;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.DrillOperations;
import safekit.api.catalog.ReplicationOperations;
import safekit.api.drill.DrillReply;
import safekit.api.replication.VerificationReport;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.problem.Language;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.DrillRecord;
import safekit.core.ha.drill.DrillRecord.Phase;
import safekit.core.ha.drill.DrillRefusals;
import safekit.core.ha.drill.DrillStep;
import safekit.core.ha.drill.DrillView;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.supervision.SupervisedProcess;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.problem.ProblemBoard;
import safekit.node.store.Dates;
import safekit.node.store.LogEntry;

/** Does on this node what a drill asks for, whichever node runs its job. Thread-safe. */
final class DrillAgent {
    /** The names are a part of the protocol between nodes (docs/protocol/orders.md). */
    enum Task {
        VIEW,
        VICTIM,
        SAVE,
        WRITE_CANARY,
        CHECK_CANARY,
        PROBE,
        KILL,
        FALL_SILENT,
        END_SILENCE,
        VERIFY,
        CLOSE
    }

    private static final int MAX_QUOTED_DIFFERENCES = 3;

    private final DaemonContext context;
    private final ProblemBoard board;
    private final BootStarts boots;
    private final Records records;
    private final DrillStore store;
    private final Set<String> coordinated = ConcurrentHashMap.newKeySet();

    DrillAgent(
            DaemonContext context,
            ProblemBoard board,
            BootStarts boots,
            Records records,
            DrillStore store) {
        this.context = context;
        this.board = board;
        this.boots = boots;
        this.records = records;
        this.store = store;
    }

    /** The modules whose drill has its job on this node. */
    Set<String> coordinated() {
        return coordinated;
    }

    DrillReply answer(Call call) throws IOException, CommandFailed {
        String module = Modules.valid(call.module());
        String value = call.text(DrillOperations.VALUE);
        String finding = null;
        switch (Task.valueOf(call.get(DrillOperations.TASK))) {
            case VIEW -> {
                return new DrillReply(view(module, value), null, null);
            }
            case VICTIM ->
                    finding =
                            victim(module)
                                    .filter(Victim::isUnambiguous)
                                    .map(each -> each.monitored().name())
                                    .orElse(null);
            case SAVE -> {
                if (!store.save(Json.read(Drill.class, value))) {
                    throw DrillPlanner.refusal(DrillRefusals.busy(module), Language.ENGLISH);
                }
                // Notifications are marked by DRILL_RUNNING, so it must precede the first fault.
                board.refreshSoon();
            }
            case WRITE_CANARY -> Canary.write(asPrimary(call));
            case CHECK_CANARY ->
                    finding = Canary.isIntact(open(call)) ? null : open(call).setup().canary();
            case PROBE -> finding = DrillProbe.failure(context.home(), open(call), value);
            case KILL -> {
                Canary.write(asPrimary(call));
                Optional<Victim> victim = victim(module).filter(Victim::isUnambiguous);
                if (victim.isEmpty()) {
                    throw new CommandFailed(
                            Code.CONFLICT, "the application's process can no longer be identified");
                }
                victim.get().kill();
            }
            case FALL_SILENT -> {
                Canary.write(asPrimary(call));
                context.supervisor()
                        .killSilently(module, Duration.ofSeconds(Long.parseLong(value)));
            }
            case END_SILENCE -> endSilence(module);
            case VERIFY -> finding = differences(call);
            case CLOSE -> close(call);
        }
        return new DrillReply(null, finding, null);
    }

    /** A request that arrives late, or after an administrator has taken over, must do nothing. */
    private Drill open(Call call) throws CommandFailed {
        DrillRecord stored = store.find(call.module());
        if (stored == null
                || stored.id() != call.get(DrillOperations.ID)
                || stored.phase() != Phase.OPEN) {
            throw ended(call.module());
        }
        return stored.drill();
    }

    static CommandFailed ended(String module) {
        return new CommandFailed(
                Code.CANCELLED, "the drill no longer controls the module " + module);
    }

    /** No fault is injected unless a secondary can take over. */
    private Drill asPrimary(Call call) throws IOException, CommandFailed {
        DisplayState state = context.states().of(call.module());
        if (!state.isReady() || state.state() != ModuleState.PRIM) {
            throw new CommandFailed(
                    Code.CONFLICT, "the module is %s instead of PRIM Ready".formatted(state));
        }
        return open(call);
    }

    private Optional<Victim> victim(String module) throws IOException {
        ModuleConfig config = context.modules().active(module);
        return config == null ? Optional.empty() : Victim.of(config);
    }

    private DrillView view(String module, String afterLine) throws IOException, CommandFailed {
        // Read first: a job stores its outcome before it ends.
        boolean coordinating = coordinated.contains(module);
        DrillRecord stored = store.find(module);
        DrillView.Status status = status(module, stored);
        String node = context.cluster().required().ownNode();
        long lastLine = records.lastLine(module);
        List<LogEntry> entries =
                afterLine.isEmpty()
                        ? List.of()
                        : records.logAfter(module, Long.parseLong(afterLine), false);
        long now = Dates.nowMicros();
        var lines = new ArrayList<DrillView.Line>();
        for (LogEntry each : entries) {
            lines.add(new DrillView.Line(node, (each.dateMicros() - now) / 1000, each.line()));
        }
        return new DrillView(status, coordinating, stored, lastLine, lines);
    }

    private DrillView.Status status(String module, @Nullable DrillRecord stored)
            throws IOException {
        Supervisor supervisor = context.supervisor();
        boolean killed =
                stored != null
                        && stored.phase() == Phase.OPEN
                        && stored.drill().hasReached(DrillStep.KILL)
                        && victim(module).filter(each -> each.processes().isEmpty()).isPresent();
        boolean stopped =
                !boots.awaits(module)
                        && !supervisor.running().contains(module)
                        && !supervisor.isClosing();
        boolean suspended =
                !supervisor.settings().failover(context.home().module(module))
                        || board.all().stream()
                                .filter(each ->
                                        each.module().isEmpty() || each.module().equals(module))
                                .anyMatch(each -> each.suspension() != null);
        DisplayState state = context.states().of(module);
        return new DrillView.Status(state.state(), state.isReady(), stopped, killed, suspended);
    }

    private @Nullable String differences(Call call) throws IOException, CommandFailed {
        VerificationReport report =
                context.handlers().invoke(ReplicationOperations.RFSVERIFY, call.module(), call);
        String failure = report.failure();
        if (report.differenceCount() > 0) {
            return report.differences().stream()
                    .limit(MAX_QUOTED_DIFFERENCES)
                    .collect(Collectors.joining("; "));
        }
        if (failure != null) {
            throw new CommandFailed(Code.FAILED, failure);
        }
        return null;
    }

    void endSilence(String module) {
        SupervisedProcess process = context.supervisor().process(module);
        if (process != null) {
            process.endSilence();
        }
    }

    /** Lets go of the module. The record stays released until the canary file is gone. */
    private void close(Call call) throws IOException, CommandFailed {
        String module = call.module();
        DrillRecord stored = store.unfinished().get(module);
        if (stored == null || stored.id() != call.get(DrillOperations.ID)) {
            return;
        }
        Drill drill = store.update(stored, each -> each.advancedTo(Phase.RELEASED)).drill();
        endSilence(module);
        boolean configured = context.modules().isConfigured(module);
        DisplayState state = context.states().of(module);
        if (configured && !state.isReady()) {
            return;
        }
        if (!configured || state.state().serves()) {
            Canary.remove(drill);
        }
        if (!Canary.exists(drill)) {
            if (configured && drill.steps().size() > 1) {
                context.handlers().invoke(ControlOperations.RESETLOOP, module, call);
            }
            var _ = store.update(stored, each -> each.advancedTo(Phase.CLOSED));
        }
    }
}
