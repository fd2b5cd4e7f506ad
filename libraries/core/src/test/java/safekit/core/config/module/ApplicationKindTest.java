package safekit.core.config.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import safekit.core.config.init.TemplateDeclaration;
import safekit.core.config.module.application.ApplicationKind;

class ApplicationKindTest {
    private static String userconfig(String first, String last) {
        return """
        <safe><service mode="mirror">
          <heart><heartbeat name="default"/></heart>
          <rfs><replicated dir="/srv/plain"/><replicated dir="/srv/image" image="1G"/></rfs>
          <user>
            <var name="SELF_CONTAINED" value="%s"/>
            <var name="PORTS" value="80, 443"/>
            <var name="SELF_CONTAINED" value="%s"/>
          </user>
        </service></safe>
        """
                .formatted(first, last);
    }

    private static ApplicationKind kind(String xml) {
        return ModuleReader.read("userconfig.xml", xml, Map.of()).usable().kind();
    }

    @Test
    void a_self_contained_application_has_its_files_in_the_first_image() {
        String xml = userconfig("no", "yes");

        assertThat(kind(xml).storedPath("/etc/hosts")).isEqualTo("/srv/image/root/etc/hosts");
        assertThat(kind(xml).checkedPorts()).containsExactly("80", "443");
        assertThat(TemplateDeclaration.kindOf(xml).comparesNodes()).isFalse();
    }

    @Test
    void the_last_definition_of_the_variable_counts() {
        String xml = userconfig("yes", "no");

        assertThat(kind(xml).storedPath("/etc/hosts")).isEqualTo("/etc/hosts");
        assertThat(kind(xml).checkedPorts()).isEmpty();
        assertThat(TemplateDeclaration.kindOf(xml).comparesNodes()).isTrue();
    }
}
