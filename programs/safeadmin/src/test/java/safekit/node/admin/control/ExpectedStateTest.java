package safekit.node.admin.control;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import safekit.api.CommandFailed;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;

class ExpectedStateTest {
    private static void check(String expected) throws IOException, CommandFailed {
        ExpectedState.check(
                expected,
                "db",
                node ->
                        new DisplayState(
                                node.equals("node2") ? ModuleState.SECOND : ModuleState.PRIM,
                                Substate.Ready));
    }

    @Test
    void each_named_node_must_be_in_its_state() throws IOException, CommandFailed {
        check("prim");
        check("node1=PRIM Ready, node2=SECOND");
        assertThatThrownBy(() -> check("node1=PRIM,node2=STOP"))
                .hasMessageContaining("db is SECOND Ready on node2, not STOP");
        assertThatThrownBy(() -> check("PRIM Transient"))
                .hasMessageContaining("db is PRIM Ready, not PRIM Transient");
        assertThatThrownBy(() -> check("node1=")).hasMessageContaining("is not a module state");
    }
}
