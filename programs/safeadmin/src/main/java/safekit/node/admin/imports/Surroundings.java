package safekit.node.admin.imports;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.DrillOperations;
import safekit.api.catalog.ImportOperations;
import safekit.api.drill.DrillReply;
import safekit.api.drill.DrillReport;
import safekit.core.config.IpAddress;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.ha.drill.IsolatedDrillRecord;
import safekit.core.imports.Rehearsal;
import safekit.core.imports.Rehearsal.Difference;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;

/** What an import asks of other features, and of the other node. */
record Surroundings(DaemonContext context, Call call, String module) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Runs an isolated drill on the image, which must not be mounted. */
    List<Difference> rehearse(Rehearsal rehearsal) throws IOException, CommandFailed {
        DrillReply reply =
                context.handlers()
                        .invoke(
                                DrillOperations.COPY
                                        .forModule(module)
                                        .with(DrillOperations.VALUE, "/"),
                                call.reportingTo(new NodeControl.Unattended(call)));
        if (call.isCancelled()) {
            throw new CommandFailed(Code.CANCELLED, "the job was cancelled");
        }
        IsolatedDrillRecord result = reply.sandbox();
        if (result == null) {
            Problem refusal = ProblemCodec.parse(String.valueOf(reply.finding()));
            return failed(refusal == null ? "it was refused" : refusal.cause());
        }
        DrillReport.Failure failure =
                DrillReport.of(result.drill(), result.findings(), Language.ENGLISH).failure();
        return failure == null
                ? rehearsal.differences(result.findings().output())
                : failed(failure.cause());
    }

    private static List<Difference> failed(String cause) {
        return List.of(new Difference(Rehearsal.FAILED, "it has not reached its end. " + cause));
    }

    /** Whether both nodes reach these addresses from a second MAC address. */
    boolean admitsSecondMac(List<IpAddress> targets) throws IOException, CommandFailed {
        var probe =
                ImportOperations.PROBE_MAC
                        .arguments()
                        .with(
                                ImportOperations.TARGETS,
                                targets.stream().map(IpAddress::toString).toList());
        for (String node : nodes()) {
            if (!context.client().ask(node, probe, TIMEOUT).admitted()) {
                return false;
            }
        }
        return true;
    }

    /** Fails unless the other node answers a new connection. */
    void requirePeer() throws IOException, CommandFailed {
        for (String node : nodes()) {
            var _ = context.client().member(node, TIMEOUT);
        }
    }

    private List<String> nodes() throws IOException, CommandFailed {
        String own = context.cluster().required().ownNode();
        return context.nodes()
                .peerOf(context.home().module(module))
                .map(peer -> List.of(own, peer))
                .orElse(List.of(own));
    }

    boolean isOnlyModule() throws IOException {
        return context.modules().configured().equals(List.of(module));
    }
}
