package safekit.core.ha.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.ha.generation.GenerationRecord;

/** What a node advises that starts, hears nobody and may not serve. */
class WaitHintsTest {
    private static final Settings SETTINGS = new SampleSettings(0).build();
    private static final String COMMANDS =
            "safekit stop -m %1$s, then safekit prim -m %1$s".formatted(LogLine.MODULE);
    private static final String NEVER = "Neither server was ever primary";
    private static final String OFF = "Failover is off: this server waits for node2";

    /** The log of two timeouts. Scripts end at once. */
    private static String log(GenerationRecord generation, boolean failover) {
        var node = new TestNode(SETTINGS, generation);
        node.start(Command.start, failover);
        node.pass(20);
        return String.join("\n", node.log());
    }

    @Test
    void who_was_never_primary_advises_prim_where_the_data_is() {
        assertThat(log(GenerationRecord.empty(1), true))
                .containsOnlyOnce(NEVER)
                .contains(COMMANDS)
                .doesNotContain(OFF);
    }

    @Test
    void with_failover_off_it_names_the_peer_and_how_to_serve_without_it() {
        GenerationRecord old = GenerationRecord.empty(1).first(9).withChangeLog(1).stale();
        assertThat(log(old, false)).containsOnlyOnce(OFF).contains(COMMANDS);
        assertThat(log(old, true)).doesNotContain(OFF, NEVER);
    }
}
