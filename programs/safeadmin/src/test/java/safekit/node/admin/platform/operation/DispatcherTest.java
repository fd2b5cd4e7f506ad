package safekit.node.admin.platform.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import safekit.api.Caller;
import safekit.api.Caller.Origin;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.Progress;
import safekit.api.Role;
import safekit.api.catalog.ClusterOperations;
import safekit.api.catalog.ControlOperations;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.job.JobSummary;
import safekit.api.job.JobSummary.State;
import safekit.api.monitoring.StateReport;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.NotedRecords;
import safekit.node.admin.platform.job.Jobs;
import safekit.node.local.Answer;
import safekit.node.local.MessageChannel;

/** The dispatcher with the real catalog, and handlers that the tests control. */
class DispatcherTest {
    private static final Caller ADMIN = new Caller("root", Role.ADMIN, Origin.LOCAL);

    private final Handlers handlers = new Handlers();
    private final LinkedBlockingQueue<JobSummary> jobEvents = new LinkedBlockingQueue<>();
    private final Jobs jobs = new Jobs(jobEvents::add);
    private final NotedRecords records = new NotedRecords();
    private final List<String> ran = new CopyOnWriteArrayList<>();
    private final Dispatcher dispatcher =
            new Dispatcher(
                    handlers, jobs, (_, _) -> ran.add("forwarded") ? 0 : 1, records, () -> {});

    DispatcherTest() {
        new JobHandlers(jobs).register(handlers);
    }

    /** The caller's end of a connection. */
    private static final class Terminal implements MessageChannel {
        private final StringBuilder out = new StringBuilder();
        private final StringBuilder err = new StringBuilder();
        private volatile boolean closed;
        private int code;
        private int writes;

        @Override
        public void send(LocalMessage message) throws IOException {
            if (closed) {
                throw new IOException("Broken pipe");
            }
            if (message instanceof Output output) {
                (output.stream() == 1 ? out : err).append(output.text());
                writes++;
            }
        }

        @Override
        public @Nullable LocalMessage receive() {
            return null;
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private Terminal run(Caller caller, String... words) {
        return run(caller, new Terminal(), words);
    }

    private Terminal run(Caller caller, Terminal terminal, String... words) {
        terminal.code =
                dispatcher.dispatch(
                        caller, Request.of("", words), new Answer(terminal, caller::user));
        return terminal;
    }

    @Test
    void a_role_that_is_too_low_is_refused_here_and_for_other_nodes_and_the_attempt_is_logged() {
        handlers.addAction(ControlOperations.STOP, call -> ran.add(call.module()));
        var monitor = new Caller("mia", Role.MONITOR, Origin.WEB);

        assertThat(run(monitor, "stop", "module=db").err)
                .hasToString("Error: stop needs the role Control: mia has the role Monitor\n");
        assertThat(run(monitor, "stop", "module=db", "nodes=*").code).isEqualTo(1);
        assertThat(ran).isEmpty();
        assertThat(String.join("\n", records.commands)).contains("stop (mia)");

        assertThat(run(new Caller("carl", Role.CONTROL, Origin.WEB), "stop", "module=db").code)
                .isZero();
        assertThat(ran).containsExactly("db");
    }

    @Test
    void a_web_administrator_cannot_act_as_a_daemon_name_a_file_or_take_another_name() {
        handlers.addAction(ClusterOperations.MAY_LEAVE, _ -> ran.add("peer request"));
        handlers.addAction(ClusterOperations.CONFIG, _ -> ran.add("config"));
        var web = new Caller("root", Role.ADMIN, Origin.WEB);

        for (String[] words :
                new String[][] {
                    {"cluster mayleave"},
                    {"cluster mayleave", "nodes=*"},
                    {"cluster config", "file=/etc/shadow"},
                    {"cluster config", "user=anna@node2"}
                }) {
            var json = new ArrayList<>(List.of(words));
            json.add("output=json");
            assertThat(run(web, json.toArray(String[]::new)).out)
                    .contains("\"code\":\"FORBIDDEN\"");
        }
        assertThat(ran).isEmpty();
        assertThat(String.join("\n", records.commands)).doesNotContain("anna");
    }

    @Test
    void a_wrong_value_never_reaches_the_handler() {
        handlers.addAction(ClusterOperations.CONFIG, _ -> ran.add("config"));

        assertThat(run(ADMIN, "cluster config", "lock=maybe").err)
                .hasToString("Error: lock takes lock|unlock, not 'maybe'\n");
        assertThat(run(ADMIN, "job show").err).hasToString("Error: job show needs the option id\n");
        assertThat(ran).isEmpty();
        assertThat(run(ADMIN, "cluster config", "lock=LOCK", "of_a_newer_version=on").code)
                .isZero();
    }

    @Test
    void with_json_standard_output_has_only_the_result_or_the_problem() {
        handlers.addAction(
                ControlOperations.STOP,
                call -> {
                    call.step("asked the module");
                    throw new CommandFailed(Problem.Code.CONFLICT, "db does not stop")
                            .because("a script hangs")
                            .advise("use %s", "safekit forcestop -m db");
                });

        Terminal terminal = run(ADMIN, "stop", "module=db", "output=json");

        assertThat(terminal.out)
                .hasToString(
                        """
                        {"problem":{"code":"CONFLICT","message":"db does not stop","cause":"a script hangs",\
                        "advice":"use safekit forcestop -m db","nextSteps":["safekit forcestop -m db"]}}
                        """);
        assertThat(terminal.err)
                .hasToString(
                        """
                        asked the module
                        Error: db does not stop: a script hangs; use safekit forcestop -m db
                        """);
    }

    @Test
    void a_short_result_is_one_write_so_that_a_pipe_cannot_close_in_its_middle() {
        var db = new StateReport.Module("db", ModuleState.PRIM, Substate.Ready);
        handlers.add(
                MonitoringOperations.STATE,
                _ -> new StateReport(StateReport.View.LIST, List.of(db, db), 0L, null, null));

        Terminal terminal = run(ADMIN, "state");

        assertThat(terminal.out).hasLineCount(3);
        assertThat(terminal.writes).isEqualTo(1);
    }

    @Test
    void a_job_outlives_its_connection_and_keeps_its_steps_and_output() {
        var terminal = new Terminal();
        handlers.addAction(
                ClusterOperations.CONFIG,
                call -> {
                    terminal.close();
                    call.step("first");
                    call.scriptOutput(new byte[] {'o', 'k', '\n'});
                    call.step(
                            "abandoned %b, cancelled %b"
                                    .formatted(call.isAbandoned(), call.isCancelled()));
                });

        assertThat(run(ADMIN, terminal, "cluster config").code).isZero();

        long id = jobs.list().getFirst().id();
        assertThat(run(ADMIN, "job show", "id=" + id).out)
                .contains("succeeded", "first", "abandoned true, cancelled false", "ok\n");
        assertThat(run(new Caller("carl", Role.CONTROL, Origin.WEB), "job show", "id=" + id).err)
                .contains("needs the role Admin");
    }

    @Test
    void a_forwarded_request_can_lower_the_role_of_its_caller_but_not_raise_it() {
        handlers.addAction(ClusterOperations.CONFIG, call -> call.step("a password"));
        assertThat(run(ADMIN, "cluster config").code).isZero();
        String id = "id=" + jobs.list().getFirst().id();

        var node = new Caller("carl", Role.ADMIN, Origin.NODE);
        assertThat(run(node, "job show", id).out).contains("a password");
        assertThat(run(node, "job show", id, "callerrole=CONTROL").err)
                .contains("needs the role Admin");
        var web = new Caller("carl", Role.CONTROL, Origin.WEB);
        assertThat(run(web, "job show", id, "callerrole=ADMIN").err)
                .contains("needs the role Admin");
    }

    @Test
    void the_outcome_of_a_job_is_that_of_its_follow_up() throws InterruptedException {
        var settled = new CompletableFuture<String>();
        handlers.addAction(
                ControlOperations.SWAP,
                call ->
                        call.followUp(_ -> {
                            throw new CommandFailed(Problem.Code.FAILED, settled.join());
                        }));

        assertThat(run(ADMIN, "swap", "module=db").code).isZero();
        JobSummary job = jobEvents.take();
        assertThat(jobs.list()).containsExactly(job);
        assertThat(job.state()).isEqualTo(State.RUNNING);

        settled.complete("start_prim has failed");
        Terminal waited = run(ADMIN, "job wait", "id=" + job.id());
        assertThat(waited.code).isEqualTo(1);
        assertThat(waited.out).contains("Error: start_prim has failed");
        assertThat(jobEvents.take().state()).isEqualTo(State.FAILED);
    }

    @Test
    void a_detached_job_runs_until_it_is_cancelled() throws InterruptedException {
        handlers.addAction(
                ControlOperations.START,
                call -> {
                    while (!call.isAbandoned()) {
                        LockSupport.parkNanos(1_000_000);
                    }
                    throw new CommandFailed(Problem.Code.CANCELLED, "cancelled");
                });

        Terminal started = run(ADMIN, "start", "module=db", "detach=on", "output=json");
        long id = jobEvents.take().id();
        assertThat(started.out).contains("\"id\":" + id, "\"state\":\"RUNNING\"");

        assertThat(run(ADMIN, "job cancel", "id=" + id).code).isZero();
        assertThat(jobEvents.take().state()).isEqualTo(State.CANCELLED);
        assertThat(run(ADMIN, "job cancel", "id=" + id).err).contains("has already ended");
    }

    @Test
    void a_progress_bar_is_drawn_only_on_a_terminal_and_erased_at_the_end() {
        handlers.addAction(
                ControlOperations.START, call -> call.progress(new Progress("resync", 1, 3, 150)));

        assertThat(run(ADMIN, "start", "module=db").err).isEmpty();
        assertThat(run(ADMIN, "start", "module=db", "terminal=on").err)
                .hasToString(
                        "\r\033[Kresync [##########--------------------]  33%, 3 min left\r\033[K");
    }
}
