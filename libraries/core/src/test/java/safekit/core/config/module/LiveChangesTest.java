package safekit.core.config.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What a running mirror applies, and what it applies only while its secondary is stopped. */
class LiveChangesTest {
    private static final String XML =
            """
            <safe><macro name="LOOPS" value="3"/><service mode="mirror" maxloop="%LOOPS%">
              <heart timeout="30s"><heartbeat name="front"/></heart>
              <rfs><replicated dir="/data"/></rfs>
            </service></safe>\
            """;

    private static ModuleConfig read(String xml) {
        return ModuleReader.read("userconfig.xml", xml, Map.of()).usable();
    }

    private static List<String> whilePaired(String xml, boolean keyChanges) {
        return PairChanges.between(
                Objects.requireNonNull(read(XML).heart()),
                Objects.requireNonNull(read(xml).heart()),
                keyChanges);
    }

    @Test
    void each_change_is_either_live_or_static_and_a_macro_counts_where_it_is_used() {
        ModuleConfig next = read(XML.replace("\"3\"", "\"5\"").replace("/data", "/other"));

        assertThat(StaticChanges.live(read(XML), next))
                .extracting(StaticChange::path)
                .containsExactly("safe/service@maxloop");
        assertThat(StaticChanges.between(read(XML), next))
                .extracting(StaticChange::path)
                .containsExactly("safe/service/rfs/replicated@dir");
    }

    @Test
    void an_inserted_entry_is_not_mistaken_for_a_change_of_its_neighbour() {
        String services =
                XML.replace(
                        "</service>",
                        "<user/><errd><services names='web' class='prim'/></errd></service>");
        ModuleConfig next =
                read(
                        services.replace("<errd>", "<errd><proc name='web' class='prim'/>")
                                .replace("<rfs>", "<rfs><replicated dir='/first'/>")
                                .replace(
                                        "<user/>",
                                        "<user/><check><ping ident='router'><to addr='h'/></ping></check>"));
        assertThat(StaticChanges.live(read(services), next))
                .extracting(StaticChange::sentence)
                .containsExactly(
                        "safe/service/errd/proc is added with 'web'",
                        "safe/service/check/ping is added with 'router'");
        assertThat(StaticChanges.between(read(services), next))
                .extracting(StaticChange::sentence)
                .containsExactly("safe/service/rfs/replicated is added with '/first'");
    }

    @Test
    void a_plain_directory_can_be_appended_but_neither_an_image_nor_a_removal_is_live() {
        ModuleConfig more = read(XML.replace("</rfs>", "<replicated dir='/more'/></rfs>"));
        assertThat(StaticChanges.appended(read(XML), more)).containsExactly("/more");
        assertThat(StaticChanges.between(read(XML), more)).isEmpty();
        assertThat(StaticChanges.between(more, read(XML))).hasSize(1);
        ModuleConfig image = read(XML.replace("</rfs>", "<replicated dir='/i' image='1G'/></rfs>"));
        assertThat(StaticChanges.between(read(XML), image)).hasSize(1);
    }

    @Test
    void a_pair_keeps_its_key_its_timing_and_one_heartbeat() {
        assertThat(whilePaired(XML.replace("</heart>", "<heartbeat name='back'/></heart>"), false))
                .isEmpty();
        assertThat(whilePaired(XML, true)).containsExactly(PairChanges.KEY);
        assertThat(whilePaired(XML.replace("30s", "40s"), false))
                .singleElement()
                .asString()
                .contains("timeout");
        assertThat(whilePaired(XML.replace("front", "back"), false))
                .singleElement()
                .asString()
                .contains("every working heartbeat");
    }
}
