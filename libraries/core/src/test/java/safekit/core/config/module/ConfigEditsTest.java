package safekit.core.config.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConfigEditsTest {
    @Test
    void an_address_is_replaced_in_values_but_not_in_longer_addresses_names_or_comments() {
        String xml =
                "<!-- a='10.0.0.1' --><x addr = '@' url=\"http://@:80/\" b='10.0.0.12,110.0.0.1' ident='10.0.0.1'/>";
        assertThat(ConfigEdits.withAddress(xml.replace("@", "10.0.0.1"), "10.0.0.1", "10.0.0.2"))
                .isEqualTo(xml.replace("@", "10.0.0.2"));
        assertThat(
                        ConfigEdits.withAddress(
                                "<x a='[FD00::1]:80' b='fd00::1:2'/>", "fd00::1", "fd00::9"))
                .isEqualTo("<x a='[fd00::9]:80' b='fd00::1:2'/>");
    }

    @Test
    void every_spelling_of_an_ipv6_address_is_replaced() {
        String xml =
                "<x a='fd00:0:0:0:0:0:0:1' b='http://[fd00::0001]:80/' c='fd00::10 $1 ::: a:'/>";
        assertThat(ConfigEdits.withAddress(xml, "fd00:0::1", "fd00::9"))
                .isEqualTo("<x a='fd00::9' b='http://[fd00::9]:80/' c='fd00::10 $1 ::: a:'/>");
    }

    @Test
    void a_directory_is_added_outside_comments_with_the_line_ends_of_the_file() {
        assertThat(ConfigEdits.withReplicated("<!-- </rfs> --><rfs>\r\n\t</rfs >", "/a & $1"))
                .isEqualTo(
                        "<!-- </rfs> --><rfs>\r\n\t  <replicated dir=\"/a &amp; $1\"/>\r\n\t</rfs >");
    }

    @Test
    void a_directory_inherits_no_sync_mode_but_keeps_its_own() {
        String xml =
                "<rfs commit='sync'><replicated dir=\"/a$1\"@/><replicated dir=\"/a$12\" image='1G' commit='sync'/>";

        assertThat(
                        Stream.of("/a$1", "/a$12")
                                .reduce(xml.replace("@", ""), ConfigEdits::withSafeCommit))
                .isEqualTo(xml.replace("@", " commit=\"write\""));
    }

    @Test
    void the_lists_of_services_are_added_with_their_monitoring() {
        assertThat(
                        ConfigEdits.withServiceLists(
                                "<!-- <service > --><service mode='mirror'><user></user></service>"))
                .isEqualToIgnoringWhitespace(
"""
<!-- <service > --><macro name="SERVICES" value=""/><macro name="HELPERS" value=""/>
<service mode='mirror'>
  <user><var name="SERVICES" value="%SERVICES%"/><var name="HELPERS" value="%HELPERS%"/></user>
  <errd><services names="%SERVICES%" class="prim" action="restart"/></errd>
</service>
""");
    }
}
