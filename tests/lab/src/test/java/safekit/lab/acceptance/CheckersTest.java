package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.lab.host.Await;

/**
 * The checkers of a light module on one node. They check addresses of this host, which stand for
 * hosts and services that fail, and files.
 */
class CheckersTest extends OnServers {
    private static final String UP = "Local state UP Ready";
    private static final String WAIT = "Local state WAIT NotReady";
    private static final String WAKEUP = "Action wakeup from failover rule Implicit_wakeup";
    private static final String START = "start_both";

    private static final String CONFIG =
            """
            <safe><service mode="light" maxloop="100">
            <user nicestoptimeout="10s" forcestoptimeout="10s"/>
            <check>
            <tcp ident="web" when="both" action="restart">
             <to addr="10.99.1.1" port="9010" interval="1s" timeout="2s"/></tcp>
            <tcp ident="database" when="pre">
             <to addr="10.99.1.2" port="9010" interval="1s" timeout="2s"/></tcp>
            <ping ident="router"><to addr="10.99.1.3" interval="1s" timeout="1s"/></ping>
            <ping ident="six"><to addr="fd99:1::4" interval="1s" timeout="1s"/></ping>
            <custom ident="disk" when="pre" exec="customscript" arg="'disk fails'" action="wait"/>
            <custom ident="queue" when="both" exec="customscript" arg="stuck" action="stopstart"/>
            <custom ident="own" when="pre" exec="customscript" arg="own" action="noaction"/>
            <custom ident="again" when="both" exec="customscript" arg="again" action="noaction"/>
            <custom ident="caller" when="both" exec="caller" action="noaction"/>
            <module name="other"><to addr="127.0.0.1" interval="1s"/></module>
            </check>
            <failover period="500ms" handle_time="1000ms">
             customown_failure: if (custom.own == down) then wait();
             customagain_failure: if (custom.again == down) then restart();
            </failover>
            </service></safe>
            """;

    /** A checker that sets its resource when that changes: down while a certain file is there. */
    private static final String CHECKER =
            """
            #!/bin/sh
            while :; do
              if [ -e "$SAFEUSERVAR/$3" ]; then new=down; else new=up; fi
              if [ "$new" != "$old" ]; then
                "$SAFE/safekit" set -r "$2" -v $new -i customscript -m "$1" && old=$new
              fi
              sleep 0.2
            done
            """;

    /** A checker that runs the command that a test wrote into a file. */
    private static final String CALLER =
            """
            #!/bin/sh
            "$SAFE/safekit" set -r "$2" -v up -i caller -m "$1"
            while sleep 0.2; do
              if mv "$SAFEUSERVAR/call" "$SAFEUSERVAR/called" 2>/dev/null; then
                "$SAFE/safekit" $(cat "$SAFEUSERVAR/called") -m "$1"
              fi
            done
            """;

    /**
     * An application that only sets an address, and removes the file that makes the checker fail.
     */
    private static final String APPLICATION =
            """
            #!/bin/sh
            ip addr replace 10.99.1.1/32 dev lo
            rm -f "$SAFEUSERVAR/stuck" "$SAFEUSERVAR/again"
            """;

    private static final String OTHER =
            "<safe><service mode=\\\"light\\\"><user/></service></safe>";

    CheckersTest() {
        super(1, "light");
    }

    @BeforeAll
    void configure() {
        present("10.99.1.2/32", true);
        present("10.99.1.3/32", true);
        present("fd99:1::4/128", true);
        node1.safekit("module", "install", "-m", "other", "-M", "2", "farm.safe").orThrow();
        node1.sh(
                        "rm -f %1$s/bin/*; echo \"%2$s\" >%1$s/conf/userconfig.xml"
                                .formatted(node1.safe() + "/modules/other", OTHER))
                .orThrow();
        other("config");
        other("start");
        servers.configure(
                CONFIG, Map.of(START, APPLICATION, "customscript", CHECKER, "caller", CALLER));
    }

    private void other(String command) {
        node1.safekit(command, "-m", "other").orThrow();
    }

    private void present(String address, boolean there) {
        String act = there ? "replace" : "del";
        node1.sh("ip addr %s %s dev lo".formatted(act, address)).orThrow();
    }

    private void fails(String what, boolean now) {
        if (what.contains("/")) {
            present(what, !now);
        } else {
            String act = now ? "touch" : "rm -f";
            node1.sh("%s 'var/modules/light/%s'".formatted(act, what)).orThrow();
        }
    }

    private static String set(String resource, String value, String checker) {
        return "Resource %s set to %s by %s".formatted(resource, value, checker);
    }

    @ParameterizedTest
    @CsvSource({
        "10.99.1.2/32, tcp.database, tcpcheck, t_database",
        "10.99.1.3/32, ping.router, pingcheck, p_router",
        "fd99:1::4/128, ping.six, pingcheck, p_six",
        "disk fails, custom.disk, customscript, c_disk",
        "own, custom.own, customscript, customown_failure"
    })
    void a_module_waits_for_what_it_needs(
            String what, String resource, String checker, String rule) {
        servers.allServe();
        fails(what, true);
        node1.logged(
                set(resource, "down", checker), "Action wait from failover rule " + rule, WAIT);
        node1.mark();
        fails(what, false);
        node1.logged(UP).loggedVerbosely(set(resource, "up", checker), WAKEUP);
    }

    @Test
    void a_service_that_does_not_answer_is_restarted() {
        servers.allServe();
        present("10.99.1.1/32", false);
        node1.logged(
                set("tcp.web", "down", "tcpcheck"),
                "Action restart from failover rule t_web",
                "Local state UP Transient",
                UP);
        assertThat(node1.attempt("why").orThrow().out())
                .containsSubsequence(
                        "tcpcheck found that tcp.web is down.",
                        "The failover rule t_web asks for restart: ",
                        "This node became UP Transient.",
                        "The script start_both ran",
                        "This node became UP Ready.");
        Await.until("it answers", PROGRESS, () -> node1.resource("tcp.web").equals("up"));
    }

    @Test
    void a_custom_checker_starts_the_application_anew() {
        servers.allServe();
        fails("stuck", true);
        node1.logged(
                set("custom.queue", "down", "customscript"),
                "Action stopstart from failover rule c_queue",
                "Action start called automatically",
                UP);
        Await.until(
                "it runs once",
                PROGRESS,
                () -> node1.host().processes("customscript", "custom.queue").size() == 1);
    }

    @Test
    void a_rule_of_the_module_restarts_the_application() {
        servers.allServe();
        fails("again", true);
        node1.logged(
                set("custom.again", "down", "customscript"),
                "Action restart from failover rule customagain_failure",
                UP);
    }

    private void awaitBroken(boolean expected, String... parts) {
        Await.until(
                "status has CHECKER_BROKEN: " + expected,
                PROGRESS,
                () -> {
                    String status = node1.safekit("status", "-o", "json").out();
                    return status.contains("CHECKER_BROKEN") == expected
                            && Stream.of(parts).allMatch(status::contains);
                });
    }

    @Test
    void a_checker_reports_that_it_cannot_ask() {
        servers.allServe();
        Await.until("it has begun", PROGRESS, () -> node1.resource("custom.queue").equals("up"));
        node1.order("set", "-r", "reason.queue", "-v", "no client");
        node1.order("set", "-r", "symptom.queue", "-v", "broken");
        node1.order("set", "-r", "custom.queue", "-v", "init");
        awaitBroken(true, "custom.queue", "no client");
        node1.order("set", "-r", "custom.queue", "-v", "up");
        awaitBroken(false);
    }

    @Test
    void a_checker_without_its_interpreter_is_tried_until_it_runs() {
        servers.allServe();
        String interpreter = "sed -i '1s,/.*,%s,' $(find safekit/ var/ -name caller -type f)";
        node1.sh(interpreter.formatted("/no/shell")).orThrow();
        node1.order("restart");
        awaitBroken(true, "custom.caller", "127");
        assertThat(node1.resource("custom.caller")).isEqualTo("init");
        node1.sh(interpreter.formatted("/bin/sh")).orThrow();
        awaitBroken(false);
        assertThat(node1.resource("custom.caller")).isEqualTo("up");
    }

    private void calls(String command) {
        String file = "var/modules/light/call";
        node1.sh("echo '%1$s' >%2$s.new && mv %2$s.new %2$s".formatted(command, file)).orThrow();
    }

    private void maxloop(int restarts) {
        String file = node1.safe() + "/modules/light/conf/userconfig.xml";
        node1.sh("sed -i 's/maxloop=\"[0-9]*\"/maxloop=\"%d\"/' %s".formatted(restarts, file))
                .orThrow();
        node1.order("config");
    }

    /**
     * This also works after the scripts were replaced: the directory in which the checker runs is
     * still there.
     */
    @Test
    void a_checker_restarts_the_application_itself() {
        servers.allServe();
        maxloop(2);
        for (int time = 0; time < 5; time++) {
            node1.mark();
            calls("restart");
            node1.logged("Action restart called by root", UP);
        }
        node1.mark();
        for (String command : new String[] {"restart", "stopstart"}) {
            calls(command + " -i customscript");
            node1.logged("Action " + command + " called by customscript", UP);
        }
        calls("restart -i customscript");
        node1.becomes("STOP NotReady");
        maxloop(100);
        servers.allServe();
    }

    @Test
    void a_module_follows_another_one() {
        servers.allServe();
        other("restart");
        node1.logged(
                "Action stopstart called by modulecheck", "Action start called automatically", UP);
        node1.mark();
        other("stop");
        node1.logged(
                set("module.other_127.0.0.1", "down", "modulecheck"),
                "Action wait from failover rule module_failure",
                WAIT);
        node1.mark();
        other("start");
        node1.logged(UP)
                .loggedVerbosely(set("module.other_127.0.0.1", "up", "modulecheck"), WAKEUP);
    }

    @Test
    void without_checkers_nothing_follows_from_a_failure() {
        servers.allServe();
        node1.order("checker", "off");
        Await.until(
                "no checker runs",
                PROGRESS,
                () ->
                        node1.resource("ping.router").equals("init")
                                && node1.host().processes("customscript").isEmpty());
        fails("10.99.1.3/32", true);
        node1.stop().becomes("STOP NotReady");
        node1.start().becomes("UP Ready");
        assertThat(node1.resource("usersetting.checker")).isEqualTo("off");
        node1.order("checker", "on");
        node1.becomes("WAIT NotReady").logged("Action wait from failover rule p_router");
        fails("10.99.1.3/32", false);
        node1.becomes("UP Ready");
    }
}
