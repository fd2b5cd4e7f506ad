package safekit.node.admin.web.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.api.CommandFailed;
import safekit.api.catalog.ControlOperations;

class WebArgumentsTest {
    @Test
    void a_keyword_is_accepted_as_the_command_line_sends_it() throws CommandFailed {
        assertThat(
                        WebArguments.parse(
                                        ControlOperations.SECOND,
                                        List.of("module=db", "fullsync=fullsync"))
                                .has(ControlOperations.FULLSYNC))
                .isTrue();
    }
}
