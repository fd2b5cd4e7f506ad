package safekit.core.config.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.xml.XmlElement;

/** What must hold for every kind of checker. The tests of the manual use the same examples. */
class CheckerKindsTest {
    /** One element of each kind, with only its required attributes. */
    static final String EXAMPLES =
            Arrays.stream(Checker.Kind.values())
                    .map(CheckerKindsTest::example)
                    .collect(Collectors.joining("\n"));

    private static String example(Checker.Kind kind) {
        return switch (kind) {
            case TCP -> "<tcp ident=\"t\" when=\"prim\"><to addr=\"10.0.0.7\" port=\"80\"/></tcp>";
            case HTTP -> "<http ident=\"h\" when=\"prim\"><to url=\"http://10.0.0.7/\"/></http>";
            case PING -> "<ping ident=\"p\"><to addr=\"10.0.0.7\"/></ping>";
            case INTF -> "<intf ident=\"i\"><to local_addr=\"10.0.0.7\"/></intf>";
            case IP -> "<ip ident=\"a\"><to addr=\"10.0.0.7\"/></ip>";
            case CUSTOM -> "<custom ident=\"c\" when=\"prim\" exec=\"c\"/>";
            case MODULE -> "<module name=\"other\"><to addr=\"10.0.0.7\"/></module>";
            case SPLITBRAIN -> "<splitbrain ident=\"w\" exec=\"ping\" arg=\"10.0.0.7\"/>";
        };
    }

    private static ModuleConfig config() {
        String module =
                """
                <safe><service mode="mirror">
                <heart><heartbeat name="lan1"/></heart><user/><check>%s</check>
                </service></safe>
                """
                        .formatted(EXAMPLES);
        return ModuleReader.read("userconfig.xml", module, Map.of()).usable();
    }

    @Test
    void each_element_is_read_as_its_own_kind() {
        assertThat(config().checkers()).map(Checker::kind).containsExactly(Checker.Kind.values());
    }

    /** The rule generated for an action is named after that letter, as in {@code t_web}. */
    @Test
    void the_tags_of_kinds_with_an_action_begin_with_different_letters() {
        XmlElement service = ModuleXml.tree(config()).children().getFirst();
        assertThat(service.children().getLast().children())
                .filteredOn(element -> element.attribute("action") != null)
                .map(element -> element.name().charAt(0))
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }
}
