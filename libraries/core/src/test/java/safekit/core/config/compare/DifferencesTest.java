package safekit.core.config.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.farm.MemberTable;

class DifferencesTest {
    private static final String DIRECTORY = "/opt/safekit/modules";
    private static final Map<String, String> PLAIN =
            Map.of(SharedSettings.KEY, "no key of its own");

    private static MemberTable node(String name, MemberTable.Module... modules) {
        var confinfo = new MemberTable.Confinfo(name, "ab".repeat(32), 99, false);
        return MemberTable.of(confinfo, List.of(modules), Map.of(), Map.of());
    }

    private static MemberTable.Module web(int id, long date, Map<String, String> shared) {
        String signature = "%064x".formatted(shared.hashCode());
        return new MemberTable.Module("web", Mode.MIRROR, id, date, signature, shared);
    }

    private static List<String> texts(MemberTable... nodes) {
        return Differences.between(List.of(nodes), DIRECTORY).stream()
                .map(Difference::text)
                .toList();
    }

    @Test
    void equal_nodes_differ_in_nothing() {
        assertThat(texts(node("node1", web(1, 5, PLAIN)), node("node2", web(1, 9, PLAIN))))
                .isEmpty();
        assertThat(texts(node("node1", web(1, 5, PLAIN)), node("node2"))).isEmpty();
    }

    private static Map<String, String> withRfs(String attributes) {
        String xml =
                """
                <safe><service mode="mirror"><heart><heartbeat name="default"/></heart>
                <rfs %s><replicated dir="/data"/></rfs></service></safe>
                """
                        .formatted(attributes);
        return SharedSettings.of(ModuleReader.read("userconfig.xml", xml, Map.of()).usable(), null);
    }

    @Test
    void the_same_directories_in_another_order_differ() {
        Map<String, String> first = withRfs("><replicated dir='/a'/><replicated dir='/b'/");
        Map<String, String> turned = withRfs("><replicated dir='/b'/><replicated dir='/a'/");
        Map<String, String> other = withRfs("><replicated dir='/c'/");
        assertThat(SharedSettings.areReordered(first, turned)).isTrue();
        assertThat(SharedSettings.areReordered(first, first)).isFalse();
        assertThat(SharedSettings.areReordered(first, other)).isFalse();
        assertThat(texts(node("node1", web(1, 5, first)), node("node2", web(1, 5, turned))))
                .singleElement()
                .asString()
                .contains("/a, /b, /data", "/b, /a, /data");
        assertThat(texts(node("node1", web(1, 5, first)), node("node2", web(1, 5, other))))
                .hasSize(1);
    }

    @Test
    void the_default_commit_mode_is_not_reported() {
        assertThat(withRfs("commit='write'"))
                .containsOnlyKeys("key", "heartbeats", "replicated directories");
    }

    @Test
    void a_node_that_ignores_the_commit_mode_of_the_same_files_is_named() {
        MemberTable.Module sync = web(1, 5, withRfs("commit='sync'"));
        var older = new MemberTable.Module("web", Mode.MIRROR, 1, 6, sync.signature(), withRfs(""));
        assertThat(texts(node("node1", sync), node("node2", older)))
                .containsExactly(
                        "The module web has commit=\"sync\", but node2 ignores it and uses"
                                + " commit=\"write\". An older SafeKit version applied the"
                                + " configuration there. Upgrade node2 if you have not done so yet,"
                                + " then run on node1: safekit -H node1,node2 -E web");
        assertThat(texts(node("node1", sync), node("node2", web(1, 6, withRfs("")))))
                .singleElement()
                .asString()
                .startsWith(
                        "The module web has different commit modes: node2 has write; node1 has sync.");
    }

    @Test
    void another_id_is_mended_without_stopping_who_serves() {
        assertThat(texts(node("node1", web(1, 5, PLAIN)), node("node2", web(2, 4, PLAIN))))
                .containsExactly(
                        "The module web has different ids, so its nodes cannot communicate:"
                                + " node1 has 1; node2 has 2."
                                + " Run on the inactive node: safekit stop -m web, then:"
                                + " safekit config -m web");
    }

    @Test
    void a_key_on_one_node_only_is_copied_to_the_other() {
        var keyed = Map.of(SharedSettings.KEY, "the key 0000002a");
        assertThat(texts(node("node1", web(1, 5, keyed)), node("node2", web(1, 4, PLAIN))))
                .containsExactly(
                        "The module web has different keys, so each node rejects the messages of"
                                + " the others: node1 has the key 0000002a; node2 has no key of its own."
                                + " Copy /opt/safekit/modules/web/conf/modulekey.dat from node1 to"
                                + " node2, then run there: safekit config -m web");
        assertThat(texts(node("node1", web(1, 5, keyed)), node("node2", web(1, 6, PLAIN))))
                .singleElement()
                .asString()
                .endsWith(
                        "Run on node1: safekit module delkey -m web, then: safekit config -m web");
    }

    @Test
    void what_most_nodes_have_counts_before_what_is_newer() {
        var rules = Map.of("load balancing rules", "g tcp 80 on_addr at *");
        var others = Map.of("load balancing rules", "g tcp 80 on_port at 100%");
        List<Difference> found =
                Differences.between(
                        List.of(
                                node("node1", web(1, 1, rules)),
                                node("node2", web(1, 9, others)),
                                node("node3", web(1, 2, rules))),
                        DIRECTORY);
        assertThat(found).singleElement().matches(each -> each.kind() != Difference.Kind.FILES);
        assertThat(found.getFirst().nodes()).containsExactly("node1");
        assertThat(found.getFirst().text())
                .startsWith("The module web has different load balancing rules: node1, node3 has")
                .endsWith(
                        "To give all nodes the configuration of node1, run on node1:"
                                + " safekit -H node1,node2,node3 -E web");
    }

    @Test
    void a_table_without_settings_tells_only_that_something_differs() {
        var old = new MemberTable.Module("web", Mode.MIRROR, 1, 3, "cd".repeat(32));
        List<Difference> found =
                Differences.between(
                        List.of(node("node1", web(1, 5, PLAIN)), node("node2", old)), DIRECTORY);
        assertThat(found).singleElement().matches(each -> each.kind() == Difference.Kind.FILES);
        assertThat(found.getFirst().text())
                .isEqualTo(
                        "The scripts or settings of the module web differ: node1 | node2."
                                + " To give all nodes the configuration of node1, run on node1:"
                                + " safekit -H node1,node2 -E web");
    }
}
