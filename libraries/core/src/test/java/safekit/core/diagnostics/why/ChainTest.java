package safekit.core.diagnostics.why;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.base.LocalTimestamp;
import safekit.core.diagnostics.message.Level;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;

class ChainTest {
    /** The lines with their position as id and second. */
    private static List<Chain.Line> from(int first, LogLine... lines) {
        var all = new ArrayList<Chain.Line>();
        for (LogLine line : lines) {
            int id = first + all.size();
            all.add(new Chain.Line(id, new LocalTimestamp(2026, 12, 17, 8, 0, id, 0), line));
        }
        return all;
    }

    private static LogLine trace(String text) {
        return new LogLine(Level.W, "heart", 0, text);
    }

    private static String told(int state, List<Chain.Line> chain, List<Chain.Line> remote) {
        return String.join("\n", Chain.tell("web", state, chain, remote)) + "\n";
    }

    @Test
    void a_checker_leads_over_a_rule_to_a_restart() {
        List<Chain.Line> chain =
                from(
                        10,
                        Message.RESOURCE_DOWN.line("tcp.web", "tcpcheck").from("tcpcheck"),
                        trace("The failover rule t_web asks for restart: tcp.web == down is true"),
                        Message.ACTION_FROM_RULE.line("restart", "t_web"),
                        Message.LOCAL_STATE.line("UP Transient"),
                        Message.SCRIPT_LOGGED.line("stop_both", "userlog_1.ulog"),
                        Message.SCRIPT_FAILED.line("stop_both", 1),
                        Message.SCRIPT_NOT_LOGGED.line("start_both"),
                        Message.LOCAL_STATE.line("UP Ready"),
                        Message.ACTION_FROM_RULE.line("restart", "t_web"),
                        Message.LOCAL_STATE.line("UP Transient"));
        String expected =
                """
                Why web is UP Ready on this node:
                  2026-12-17 08:00:10.000000  tcpcheck found that tcp.web is down.
                  2026-12-17 08:00:11.000000  The failover rule t_web asks for restart: tcp.web == down is true.
                  2026-12-17 08:00:12.000000  The action restart began because of the failover rule t_web.
                  2026-12-17 08:00:13.000000  This node became UP Transient.
                  2026-12-17 08:00:14.000000  The script stop_both ran (output: userlog_1.ulog).
                  2026-12-17 08:00:15.000000  Script stop_both exited with 1.
                  2026-12-17 08:00:16.000000  The script start_both ran.
                  2026-12-17 08:00:17.000000  This node became UP Ready.

                What another node did and why: run safekit why -m web there.
                """;
        assertThat(told(17, chain, List.of())).isEqualTo(expected);
        assertThat(told(13, chain, List.of())).isEqualTo(expected);
        assertThat(told(19, chain, List.of()))
                .startsWith("Why web is UP Transient on this node:\n")
                .contains("08:00:19.000000  This node became UP Transient.\n");
    }

    @Test
    void a_silent_primary_leads_to_a_takeover() {
        List<Chain.Line> chain =
                from(
                        20,
                        trace(
                                "SECONDARY: the primary has stopped answering, so a failover is prepared"),
                        Message.HEARTBEAT_DOWN.line("default"),
                        Message.REMOTE_STATE.line("UNKNOWN Unknown"),
                        Message.ALONE_NO_HEARTBEAT.line(),
                        Message.LOCAL_STATE.line("ALONE Transient"),
                        Message.VIRTUAL_IP_SET.line("10.0.0.9"),
                        Message.SCRIPT_NOT_LOGGED.line("start_prim"),
                        Message.LOCAL_STATE.line("ALONE Ready"));
        List<Chain.Line> remote = new ArrayList<>();
        remote.addAll(from(1, Message.REMOTE_STATE.line("PRIM Transient")));
        remote.addAll(from(5, Message.REMOTE_STATE.line("PRIM Ready")));
        remote.add(chain.get(2));
        remote.addAll(from(40, Message.REMOTE_STATE.line("SECOND Ready")));
        assertThat(told(27, chain, remote))
                .isEqualTo(
                        """
                        Why web is ALONE Ready on this node:
                          2026-12-17 08:00:20.000000  This node decided: the primary has stopped answering, so a failover is prepared.
                          2026-12-17 08:00:21.000000  The heartbeat default was lost.
                          2026-12-17 08:00:22.000000  The other node was unreachable, or its module was stopped.
                          2026-12-17 08:00:23.000000  The other node is unreachable, so this node takes over.
                          2026-12-17 08:00:24.000000  This node became ALONE Transient.
                          2026-12-17 08:00:25.000000  The virtual address 10.0.0.9 was set.
                          2026-12-17 08:00:26.000000  The script start_prim ran.
                          2026-12-17 08:00:27.000000  This node became ALONE Ready.

                        The other node, as this one saw it:
                          2026-12-17 08:00:05.000000  The other node was PRIM Ready.
                          2026-12-17 08:00:22.000000  The other node was unreachable, or its module was stopped.
                        What another node did and why: run safekit why -m web there.
                        """);
    }

    @Test
    void a_command_is_told_once() {
        List<Chain.Line> chain =
                from(
                        1,
                        Message.ACTION_CALLED.line("stop", "root"),
                        trace("PRIMARY: command stop"),
                        Message.LOCAL_STATE.line("STOP NotReady"));
        assertThat(Chain.tell("web", 3, chain, List.of()))
                .containsExactly(
                        "Why web is STOP NotReady on this node:",
                        "  2026-12-17 08:00:01.000000  root gave the command stop.",
                        "  2026-12-17 08:00:03.000000  This node became STOP NotReady.",
                        "",
                        "What another node did and why: run safekit why -m web there.");
    }

    @Test
    void a_state_without_a_cause_says_so() {
        List<Chain.Line> chain = from(1, Message.LOCAL_STATE.line("STOP NotReady"));
        assertThat(Chain.tell("web", 1, chain, List.of()))
                .contains("  The log does not show the cause.");
    }

    /** {@code $} and {@code \} in a text must not be taken for places of values. */
    @Test
    void what_users_write_is_told_as_it_is() {
        assertThat(Sentences.of(Message.RESOURCE_SET.line("custom.a", "$1\\", "me")))
                .isEqualTo("me set custom.a to $1\\.");
    }

    @Test
    void every_message_has_a_sentence_or_nothing_to_add() {
        for (Message message : Message.values()) {
            Object[] values = new Object[message.pattern().split("<", -1).length - 1];
            java.util.Arrays.fill(values, "X");
            String sentence = Sentences.of(message.line(values));
            assertThat(sentence).as(message.name()).doesNotContain("$", "<");
            assertThat(sentence.isEmpty()).isEqualTo(message.level() == Level.D);
        }
    }
}
