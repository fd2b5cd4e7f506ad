package safekit.web.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static safekit.web.server.RunningService.API;
import static safekit.web.server.RunningService.problem;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import safekit.api.Problem;
import safekit.api.Problem.Code;
import safekit.api.config.ArchivePiece;
import safekit.api.config.FileContent;
import safekit.api.event.LogPage;
import safekit.api.job.JobReport;
import safekit.api.job.JobSummary;
import safekit.api.monitoring.LogMessage;
import safekit.api.web.GatewayOperations;
import safekit.core.diagnostics.message.Level;
import safekit.core.protocol.local.LocalMessage;
import safekit.web.http.ProblemDetails;

/** How requests become operations, and answers become responses. */
class RestApiTest extends ServiceTestBase {
    private static final String DB = API + "/modules/db";

    private static JobReport job(JobSummary.State state, @Nullable Problem problem) {
        var summary = new JobSummary(7, "swap", "db", "admin", state, "2026-12-20T03:10:00Z", null);
        return new JobReport(summary, List.of(), "", null, null, problem);
    }

    @Test
    void a_query_passes_on_the_credential_and_returns_the_result() throws Exception {
        var response = service.get(API + "/level", "Cookie", "other=1; sessionSK=abc");
        assertThat(response.body()).isEqualTo("{\"host\":\"node1\"}\n");
        var first = daemon.next("level");
        assertThat(first.words()).containsExactly("level", "output=json");
        assertThat(first.envelope())
                .isEqualTo(Map.of("address", RunningService.CLIENT, "session", "abc"));

        service.get(
                API + "/nodes/node2/level", "Authorization", "bearer k", "Cookie", "sessionSK=abc");
        var second = daemon.next("level");
        assertThat(second.words()).contains("nodes=node2");
        assertThat(second.envelope()).containsEntry("apikey", "k").doesNotContainKey("session");
        assertThat(second.channel()).as("the pooled connection").isSameAs(first.channel());
    }

    @Test
    void a_result_is_a_success_whatever_its_exit_code_and_size() throws Exception {
        String large = "{\"level\":\"" + "x".repeat(3_000_000) + "\"}";
        daemon.on(
                "status",
                call -> {
                    for (int at = 0; at < large.length(); at += 65536) {
                        String piece = large.substring(at, Math.min(large.length(), at + 65536));
                        call.send(LocalMessage.Output.of(1, piece));
                    }
                    call.send(new LocalMessage.Exit(4));
                });
        var response = service.get(API + "/status");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body().equals(large)).isTrue();
    }

    @Test
    void the_warnings_of_an_immediate_action_are_part_of_its_result() throws Exception {
        String large = "{\"a\":\"" + "x".repeat(100_000) + "\"";
        var results = Map.of("{}", "{", "{\"a\":1}", "{\"a\":1,", large + "}", large + ",");
        for (var result : results.entrySet()) {
            daemon.on(
                    "apikey push",
                    call -> {
                        call.send(LocalMessage.Output.of(2, "node2 is off\n"));
                        call.reply(result.getKey());
                    });
            assertThat(service.post(API + "/apikey/push/ci", "").body())
                    .isEqualTo(result.getValue() + "\"diagnostics\":[\"node2 is off\"]}\n");
        }
    }

    @Test
    void a_dry_run_returns_the_plan_that_it_prints() throws Exception {
        daemon.on(
                "replica promote",
                call -> {
                    call.send(LocalMessage.Output.of(2, "Nothing is lost.\n"));
                    call.reply("{}");
                });
        assertThat(service.post(DB + "/replica/promote?dryRun=true", "").body())
                .isEqualTo("{\"diagnostics\":[\"Nothing is lost.\"]}\n");
    }

    @Test
    void a_problem_keeps_its_cause_and_advice() throws Exception {
        var unknown = new Problem(Code.NOT_FOUND, "no db", "gone", "run a", List.of("a"));
        daemon.on("state", call -> call.fail(unknown));
        assertThat(problem(service.get(DB), 404, Code.NOT_FOUND))
                .isEqualTo(
                        new ProblemDetails(
                                "urn:safekit:problem:not-found",
                                "Not found",
                                404,
                                "no db",
                                DB,
                                Code.NOT_FOUND,
                                "gone",
                                "run a",
                                List.of("a"),
                                null,
                                null));
    }

    @Test
    void a_problem_has_the_errors_that_were_printed_before_it() throws Exception {
        var invalid = Problem.of(Code.INVALID_CONFIGURATION, "not valid");
        daemon.on(
                "confcheck",
                call -> {
                    call.send(LocalMessage.Output.of(2, "Error: line 3\n"));
                    call.fail(invalid);
                });
        assertThat(
                        problem(service.post(DB + "/config/check", ""), 422, invalid.code())
                                .diagnostics())
                .containsExactly("Error: line 3");

        JobSummary failed = job(JobSummary.State.FAILED, null).job();
        var steps =
                List.of(
                        new JobReport.Step("T", false, "checking", null),
                        new JobReport.Step("T", true, "line 3", null));
        daemon.answer("-E", job(JobSummary.State.RUNNING, null));
        daemon.answer("job wait", new JobReport(failed, steps, "script\n", null, null, invalid));
        assertThat(
                        problem(service.post(DB + "/config/apply?wait=9", ""), 422, invalid.code())
                                .diagnostics())
                .containsExactly("line 3", "script");
    }

    @Test
    void the_location_of_a_job_gets_only_a_plain_path_as_the_prefix_of_a_proxy() throws Exception {
        daemon.answer("swap", job(JobSummary.State.RUNNING, null));
        for (String prefix : List.of("/ha", "//other.example", "/a/..", "/a;b", "https://other")) {
            var response =
                    service.post(
                            API + "/modules/db/actions/swap", "{}", "X-Forwarded-Prefix", prefix);
            assertThat(response.headers().firstValue("Location"))
                    .hasValue((prefix.equals("/ha") ? prefix : "") + API + "/actions/7");
        }
    }

    @Test
    void questions_can_be_read_with_get_but_answers_stay_out_of_the_url() throws Exception {
        daemon.on("init questions", call -> call.reply("{}"));
        String path = API + "/init/questions?template=mirror.safe";
        assertThat(service.get(path).statusCode()).isEqualTo(200);
        assertThat(daemon.next("init questions").words())
                .containsExactly("init questions", "template=mirror.safe", "output=json");
        assertThat(service.get(path + "&set=A=b").statusCode()).isEqualTo(400);
        assertThat(service.post(path, "{\"set\": [\"A=b\"]}").statusCode()).isEqualTo(200);
    }

    @Test
    void an_invitation_code_is_refused_in_the_url_of_a_probe() throws Exception {
        var response = service.post(API + "/cluster/probe?address=node2&code=K7QF", "{}");
        assertThat(problem(response, 400, Code.INVALID_ARGUMENT).toString()).contains("URL");
        assertThat(daemon.calls("cluster probe")).isEmpty();
    }

    @Test
    void an_action_returns_its_job() throws Exception {
        daemon.answer("swap", job(JobSummary.State.RUNNING, null));
        var response =
                service.post(
                        API + "/nodes/node2/modules/db/actions/swap",
                        "\uFEFF{\"expect\":\"PRIM Ready\",\"noSync\":true,\"accept\":[\"data-loss\"]}\r\n",
                        "Idempotency-Key",
                        "\"k1\"");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
        assertThat(response.headers().firstValue("Location"))
                .hasValue(API + "/nodes/node2/actions/7");
        var call = daemon.next("swap");
        assertThat(call.words())
                .containsExactlyInAnyOrder(
                        "swap",
                        "module=db",
                        "expectstate=PRIM Ready",
                        "nosync=on",
                        "nodes=node2",
                        "detach=on",
                        "output=json");
        assertThat(call.envelope())
                .containsEntry("accept", "data-loss")
                .containsEntry("idempotency-key", "k1");
    }

    @Test
    void wait_gives_the_outcome_of_the_job() throws Exception {
        String swap = DB + "/actions/swap?wait=30";
        daemon.answer("swap", job(JobSummary.State.RUNNING, null));
        daemon.answer("job wait", job(JobSummary.State.SUCCEEDED, null));
        assertThat(service.post(swap, "").statusCode()).isEqualTo(200);
        assertThat(daemon.next("job wait").words()).contains("id=7", "seconds=30");

        daemon.answer("job wait", job(JobSummary.State.RUNNING, null));
        assertThat(service.post(swap, "").statusCode()).isEqualTo(202);

        daemon.answer(
                "job wait", job(JobSummary.State.FAILED, Problem.of(Code.OUTDATED, "changed")));
        assertThat(problem(service.post(swap, ""), 412, Code.OUTDATED).job()).isEqualTo(7);
        assertThat(service.get(API + "/actions/7?wait=1").statusCode()).isEqualTo(200);

        daemon.on("job wait", call -> call.fail(Problem.of(Code.BUSY, "too many")));
        assertThat(service.post(swap, "").statusCode()).as("the job has started").isEqualTo(202);
    }

    @Test
    void an_action_is_never_sent_twice() throws Exception {
        service.get(API + "/level");
        var response =
                service.client.sendAsync(
                        service.request(DB + "/actions/swap").POST(BodyPublishers.noBody()).build(),
                        BodyHandlers.ofString());
        daemon.next("swap").channel().close();
        problem(response.get(), 503, Code.UNREACHABLE);
        assertThat(daemon.calls("swap")).isEmpty();
    }

    @Test
    void a_configuration_is_applied_on_all_nodes_by_default() throws Exception {
        daemon.answer("-E", job(JobSummary.State.RUNNING, null));
        service.post(DB + "/config/apply", "");
        assertThat(daemon.next("-E").value("nodes")).isEqualTo("*");
        service.post(DB + "/config/apply", "{\"nodes\":\"node1\"}");
        assertThat(daemon.next("-E").value("nodes")).isEqualTo("node1");
        problem(
                service.post(API + "/nodes/node2/modules/db/config/apply", ""),
                400,
                Code.INVALID_ARGUMENT);
    }

    @Test
    void wrong_parameters_never_reach_safeadmin() throws Exception {
        for (String body :
                List.of(
                        "{\"user\":\"root\"}",
                        "{\"nodes\":\"*\"}",
                        "{\"module\":\"web\"}",
                        "{\"noSync\":\"no\"}",
                        "{\"expect\":\"a\\nb\"}",
                        "{\"accept\":[\"all\"]}",
                        "{\"noSync\":true,\"noSync\":false}",
                        "{} {}",
                        "[]",
                        "{",
                        "{\"wait\":-1}",
                        "[".repeat(5000))) {
            problem(service.post(DB + "/actions/swap", body), 400, Code.INVALID_ARGUMENT);
        }
        assertThat(daemon.calls("swap")).isEmpty();
        assertThat(
                        problem(service.get(DB + "/log?lmit=3"), 400, Code.INVALID_ARGUMENT)
                                .correction())
                .contains("limit");
        problem(service.get(DB + "/log?limit=x"), 400, Code.INVALID_ARGUMENT);
        problem(service.post(DB + "/actions/secondforce", "{}"), 400, Code.INVALID_ARGUMENT);
        problem(
                service.post(API + "/modules", "{\"module\":\"db\",\"file\":\"/x\"}"),
                400,
                Code.INVALID_ARGUMENT);
        problem(service.get(API + "/nodes/*/level"), 400, Code.INVALID_ARGUMENT);
        problem(
                service.post(DB + "/actions/swap", "a=b", "Content-Type", "text/plain"),
                415,
                Code.INVALID_ARGUMENT);
        problem(service.get(API + "/nothing"), 404, Code.NOT_FOUND);
        assertThat(service.get(DB + "/actions/swap").headers().firstValue("Allow"))
                .hasValue("POST");
    }

    @Test
    void files_are_read_and_written_as_they_are() throws Exception {
        daemon.answer(
                "module file read", new FileContent("bin/a\"\r\nb", "abc", "<é>".getBytes(UTF_8)));
        var read =
                service.get(
                        DB + "/config/files/bin%2Fa+b%2520", "Accept", "application/octet-stream");
        assertThat(daemon.next("module file read").value("name")).isEqualTo("bin/a+b%20");
        assertThat(read.body()).isEqualTo("<é>");
        assertThat(read.headers().firstValue("ETag")).hasValue("\"abc\"");
        assertThat(read.headers().firstValue("Content-Disposition"))
                .hasValue("attachment; filename=\"a___b\"");

        daemon.answer("module file write", job(JobSummary.State.RUNNING, null));
        String content = "x".repeat(512 << 10);
        service.send(
                "PUT",
                DB + "/config/files/conf/userconfig.xml",
                content,
                "Content-Type",
                "application/xml",
                "If-Match",
                "\"abc\"");
        var write = daemon.next("module file write");
        assertThat(write.value("name")).isEqualTo("conf/userconfig.xml");
        assertThat(write.value("expect")).isEqualTo("abc");
        assertThat(Base64.getDecoder().decode(write.value("content"))).hasSize(content.length());
    }

    @Test
    void an_incomplete_download_is_an_error() throws Exception {
        daemon.on(
                "module download",
                call -> {
                    call.accept();
                    call.emit(new ArchivePiece(4, "PK".getBytes(UTF_8)));
                    call.reply(new ArchivePiece(4, "!!".getBytes(UTF_8)));
                });
        assertThat(service.get(DB + "/download").body()).isEqualTo("PK!!");
        daemon.on(
                "module download",
                call -> {
                    call.emit(new ArchivePiece(4, "PK".getBytes(UTF_8)));
                    call.fail(Problem.of(Code.FAILED, "disk error"));
                });
        assertThatThrownBy(() -> service.get(DB + "/download")).isInstanceOf(IOException.class);
    }

    private static LogMessage line(long id, String text) {
        return new LogMessage(id, "T", Level.E, "heart", 5, null, text, null);
    }

    @Test
    void the_log_is_downloaded_whole_and_is_safe_for_spreadsheets() throws Exception {
        var first = new LogPage(List.of(line(2, "a;@b \"c\"\nd"), line(1, "=1+1")), true);
        var last = new LogPage(List.of(line(3, " -2")), false);
        daemon.on(
                "history log", call -> call.reply(call.value("after").equals("0") ? first : last));
        assertThat(service.get(DB + "/log", "Accept", "text/csv").body().lines())
                .containsExactly(
                        "id,time,level,origin,key,text",
                        "\"1\",\"T\",\"E\",\"heart\",\"5\",\"'=1+1\"",
                        "\"2\",\"T\",\"E\",\"heart\",\"5\",\"a;'@b \"\"c\"\" d\"",
                        "\"3\",\"T\",\"E\",\"heart\",\"5\",\"' -2\"");
        assertThat(daemon.calls("history log"))
                .extracting(call -> call.value("after"))
                .containsExactly("0", "2");
        assertThat(service.get(DB + "/log", "Accept", "text/plain").body().lines())
                .hasSize(3)
                .startsWith("T | heart | E | =1+1");
        assertThat(service.get(DB + "/log").body()).startsWith("{\"lines\":");
    }

    @Test
    void events_have_ids_and_heartbeats_and_end_with_their_problem() throws Exception {
        daemon.on("events", ScriptedDaemon.Call::accept);
        var request =
                service.request(
                        API + "/events?after=a-1&type=state&type=job", "Last-Event-ID", "a-5");
        try (Stream<String> body =
                service.client.send(request.build(), BodyHandlers.ofLines()).body()) {
            Iterator<String> lines = body.iterator();
            for (int i = 0; i < 2; i++) {
                assertThat(List.of(lines.next(), lines.next())).containsExactly(": heartbeat", "");
            }
            var call = daemon.next("events");
            assertThat(call.words()).contains("after=a-5", "type=state\njob");
            call.send(LocalMessage.Output.of(1, "{\"id\":\"a-6\",\"ty"));
            call.send(LocalMessage.Output.of(1, "pe\":\"STATE\"}\n{\"type\":\"GAP\"}\n"));
            call.fail(Problem.of(Code.UNAUTHENTICATED, "the session has ended"));
            var rest = new ArrayList<String>();
            lines.forEachRemaining(rest::add);
            rest.removeIf(line -> line.isEmpty() || line.startsWith(":"));
            assertThat(rest)
                    .hasSize(5)
                    .startsWith(
                            "id: a-6",
                            "data: {\"id\":\"a-6\",\"type\":\"STATE\"}",
                            "data: {\"type\":\"GAP\"}",
                            "event: problem");
            assertThat(rest.getLast()).contains("\"status\":401");
        }
    }

    @Test
    void a_refused_stream_has_an_error_status() throws Exception {
        daemon.on("events", call -> call.fail(Problem.of(Code.UNAUTHENTICATED, "no session")));
        var response = service.get(API + "/events");
        problem(response, 401, Code.UNAUTHENTICATED);
        assertThat(response.headers().firstValue("WWW-Authenticate")).isPresent();
    }

    @Test
    void a_command_is_relayed_with_its_output_and_exit_code() throws Exception {
        daemon.on(
                "state",
                call -> {
                    call.send(LocalMessage.Output.of(1, "out"));
                    call.send(LocalMessage.Output.of(2, "err"));
                    call.send(new LocalMessage.Exit(3));
                });
        String body = "{\"words\":[\"state\",\"module=db\"],\"accept\":[\"data-loss\"]}";
        assertThat(
                        service.post(API + "/commands", body)
                                .body()
                                .lines()
                                .filter(line -> !line.isEmpty()))
                .containsExactly(
                        "{\"stream\":1,\"data\":\"b3V0\"}",
                        "{\"stream\":2,\"data\":\"ZXJy\"}",
                        "{\"exit\":3}");
        var call = daemon.next("state");
        assertThat(call.words()).containsExactly("state", "module=db");
        assertThat(call.envelope()).containsEntry("accept", "data-loss");

        daemon.on("web me", me -> me.fail(Problem.of(Code.UNAUTHENTICATED, "no session")));
        problem(service.post(API + "/commands", body), 401, Code.UNAUTHENTICATED);
    }

    @Test
    void commands_cannot_reach_the_operations_of_the_gateway() throws Exception {
        for (var operation : GatewayOperations.SUBJECT.operations()) {
            String body = "{\"words\":[\"%s\",\"output=json\"]}".formatted(operation.name());
            problem(service.post(API + "/commands", body), 403, Code.FORBIDDEN);
        }
        assertThat(daemon.calls("web settings")).isEmpty();
        problem(service.post(API + "/commands", "{\"words\":[]}"), 400, Code.INVALID_ARGUMENT);
    }
}
