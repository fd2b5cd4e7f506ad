package safekit.core.ha.checker;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.checker.Checker;

class ReplacementTest {
    private static final String CONFIG =
            """
            <safe><service mode="light"><user/>
            <check>
            <tcp ident="web" when="both"><to addr="10.0.0.1" port="80"/></tcp>
            <ping ident="router"><to addr="10.0.0.2"/></ping>
            </check>
            <errd><proc name="web" class="both"/><proc name="mail" class="both"/></errd>
            </service></safe>
            """;

    private static ModuleConfig read(String text) {
        return ModuleReader.read("userconfig.xml", text, Map.of()).usable();
    }

    private static Replacement<Checker> checkers(String after) {
        return Replacement.of(read(CONFIG).checkers(), read(after).checkers());
    }

    private static Replacement<MonitoredProcess> processes(String after) {
        return Replacement.of(monitored(CONFIG), monitored(after));
    }

    private static List<MonitoredProcess> monitored(String text) {
        return requireNonNull(read(text).errd()).processes();
    }

    @Test
    void what_moved_in_the_file_goes_on() {
        String ping = "<ping ident=\"router\"><to addr=\"10.0.0.2\"/></ping>\n";
        String moved = CONFIG.replace(ping, "").replace("<check>", "<check>\n\n" + ping);
        assertThat(checkers(moved)).isEqualTo(new Replacement<Checker>(List.of(), List.of()));
        assertThat(processes(moved)).isEqualTo(new Replacement<>(List.of(), List.of()));
    }

    @Test
    void what_changed_ends_and_begins_anew() {
        Replacement<Checker> change = checkers(CONFIG.replace("port=\"80\"", "port=\"81\""));
        assertThat(change.ended()).extracting(Checker::resource).containsExactly("tcp.web");
        assertThat(change.begun()).extracting(Checker::resource).containsExactly("tcp.web");
    }

    @Test
    void what_is_added_begins_and_what_is_removed_ends() {
        String more = CONFIG.replace("<errd>", "<errd><proc name=\"queue\" class=\"prim\"/>");
        assertThat(processes(more).begun()).hasSize(1);
        assertThat(processes(more).ended()).isEmpty();
        String less = CONFIG.replace("<proc name=\"mail\" class=\"both\"/>", "");
        assertThat(processes(less).begun()).isEmpty();
        assertThat(processes(less).ended()).hasSize(1);
    }

    @Test
    void a_duplicate_element_begins_and_ends_separately() {
        assertThat(Replacement.of(List.of("a", "a"), List.of("a")).ended()).containsExactly("a");
        assertThat(Replacement.of(List.of("a"), List.of("a", "a")).begun()).containsExactly("a");
    }
}
