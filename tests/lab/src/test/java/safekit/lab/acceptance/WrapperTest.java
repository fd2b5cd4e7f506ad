package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.lab.host.Outcome;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;

/**
 * An administrator runs the application of a stopped mirror by hand. {@link FarmTest} does the same
 * with a farm.
 */
class WrapperTest extends OnTwoNodes {
    WrapperTest() {
        super(NotesModule.quick());
    }

    static Outcome wrapper(Node node, String module, String what) {
        String bin = "safekit/private/modules/" + module + "/bin/";
        return node.sh(bin + module + "_" + what + "_wrapper.sh");
    }

    static boolean hasAddress(Node node, String address) {
        return node.sh("ip addr").out().contains(" " + address + "/");
    }

    private Outcome wrapper(String what) {
        return wrapper(node1, NotesModule.NAME, what);
    }

    private boolean hasAddress(Node node) {
        return hasAddress(node, pair.virtualAddress());
    }

    @Test
    void the_application_of_a_stopped_module_runs_on_its_address() {
        pair.paired();
        assertThat(wrapper("start").err()).isEqualTo("Error: the module notes is not stopped\n");
        pair.bothStopped();
        assertThat(wrapper("start").err()).contains("is read-only: safekit rfs open -m notes");
        node1.order("rfs", "open");
        wrapper("start").orThrow();
        assertThat(hasAddress(node1)).isTrue();
        String url = "http://%s:%d/health".formatted(pair.virtualAddress(), NotesModule.PORT);
        node2.sh("curl -fs -m 9 " + url).orThrow();
        assertThat(node2.attempt("vip", "set").err())
                .contains(pair.virtualAddress() + " is in use by");
        wrapper("stop").orThrow();
        assertThat(hasAddress(node1)).isFalse();
        assertThat(node1.host().processes("safekit.node.notes.Main")).isEmpty();
        node1.order("rfs", "close");
    }

    @Test
    void a_virtual_interface_of_a_mirror_is_as_good_as_a_real_one() {
        pair.bothStopped();
        String file = "safekit/modules/notes/conf/userconfig.xml";
        node1.sh("sed -i s/real_interface/virtual_interface/ " + file).orThrow();
        node1.order("config").order("vip", "set");
        assertThat(hasAddress(node1)).isTrue();
        node1.order("config");
        assertThat(hasAddress(node1)).isFalse();
    }

    @Test
    void a_module_that_starts_removes_what_was_set_by_hand() {
        pair.paired();
        pair.bothStopped();
        node2.order("vip", "set");
        assertThat(hasAddress(node2)).isTrue();
        pair.paired();
        assertThat(hasAddress(node1)).isTrue();
        assertThat(hasAddress(node2)).isFalse();
    }
}
