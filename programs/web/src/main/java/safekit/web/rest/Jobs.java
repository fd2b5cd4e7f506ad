package safekit.web.rest;

import java.io.IOException;
import java.util.List;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.Common;
import safekit.api.Problem;
import safekit.api.catalog.JobOperations;
import safekit.api.job.JobReport;
import safekit.api.job.JobSummary;
import safekit.web.daemon.DaemonCall;
import safekit.web.daemon.Safeadmin;
import safekit.web.http.Exchange;
import safekit.web.http.HttpProblem;
import safekit.web.http.Json;
import safekit.web.http.Urls;
import safekit.web.route.Routes;

/** Starts jobs and waits for them. */
public final class Jobs {
    private static final Logger LOG = Logger.getLogger(Jobs.class.getName());

    /** The members of a job report that determine the response. */
    public record Outcome(
            @Nullable JobSummary job,
            @Nullable Problem problem,
            @Nullable List<JobReport.Step> steps,
            @Nullable String output) {
        List<String> diagnostics() {
            Stream<String> warnings =
                    steps == null
                            ? Stream.empty()
                            : steps.stream()
                                    .filter(JobReport.Step::warning)
                                    .map(JobReport.Step::text);
            return Stream.concat(warnings, output == null ? Stream.empty() : output.lines())
                    .toList();
        }
    }

    private Jobs() {}

    /**
     * @param onStarted runs before the waiting begins
     */
    static void start(
            Safeadmin safeadmin, Exchange exchange, ApiRequest request, Runnable onStarted)
            throws HttpProblem, IOException {
        Arguments<?> arguments = request.arguments().with(Common.DETACH, true);
        byte[] report;
        List<String> printed;
        try (DaemonCall call = safeadmin.call(exchange, request.envelope(), arguments)) {
            report = call.result();
            printed = call.diagnostics();
        }
        onStarted.run();
        JobSummary job = Json.readAnswer(Outcome.class, report).job();
        if (job == null) {
            // A dry run has a result instead of a job. Some only print their plan.
            exchange.send(200, Exchange.JSON, RestApi.withDiagnostics(report, printed));
            return;
        }
        String prefix = request.node() == null ? "" : "/nodes/" + Urls.encode(request.node());
        exchange.setHeader(
                "Location", exchange.proxyPrefix() + Routes.BASE + prefix + "/actions/" + job.id());
        if (request.waitSeconds() == 0) {
            exchange.send(202, Exchange.JSON, report);
            return;
        }
        try {
            report = report(safeadmin, exchange, request, job.id());
        } catch (HttpProblem unknown) {
            // An error status would make the client believe that the action has not run.
            LOG.fine(() -> "cannot wait for job " + job.id() + ": " + unknown.getMessage());
        }
        Outcome outcome = Json.readAnswer(Outcome.class, report);
        if (outcome.problem() != null) {
            throw HttpProblem.ofJob(job.id(), outcome.problem())
                    .withDiagnostics(outcome.diagnostics());
        }
        boolean running =
                outcome.job() == null || outcome.job().state() == JobSummary.State.RUNNING;
        exchange.send(running ? 202 : 200, Exchange.JSON, report);
    }

    static void show(Safeadmin safeadmin, Exchange exchange, ApiRequest request)
            throws HttpProblem, IOException {
        long id = request.arguments().get(JobOperations.ID);
        exchange.send(200, Exchange.JSON, report(safeadmin, exchange, request, id));
    }

    private static byte[] report(
            Safeadmin safeadmin, Exchange exchange, ApiRequest request, long id)
            throws HttpProblem {
        int seconds = request.waitSeconds();
        Arguments<?> query =
                seconds == 0
                        ? JobOperations.SHOW.arguments()
                        : JobOperations.WAIT.arguments().with(JobOperations.TIMEOUT, seconds);
        query = query.with(JobOperations.ID, id).with(Common.NODES, request.node());
        try (DaemonCall call = safeadmin.call(exchange, exchange.envelope(), query)) {
            call.setTimeout(exchange.limits().daemonTimeout().plusSeconds(seconds));
            return call.result();
        }
    }
}
