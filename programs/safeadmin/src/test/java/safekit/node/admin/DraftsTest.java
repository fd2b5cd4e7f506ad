package safekit.node.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.cluster.ClusterImpact;
import safekit.api.cluster.NodeAddresses;
import safekit.api.config.ConfigFinding;
import safekit.api.config.ConfigInfo;
import safekit.api.config.ModuleData;
import safekit.api.config.ModuleImpact;
import safekit.api.config.ModuleImpact.Effect;
import safekit.api.config.TemplateList;
import safekit.api.config.Validation;
import safekit.api.config.Vocabularies;
import safekit.core.config.Severity;
import safekit.core.config.module.ClusterEffect;
import safekit.core.ha.generation.GenerationRecord;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.web.gateway.WebClient;
import safekit.node.home.ModuleHome;
import safekit.node.store.GenerationFile;

/** What a network client can find out about a configuration before it saves or applies it. */
@Tag("extended")
class DraftsTest {
    private static final String MODULE = "module=mirror";

    private final TestNode node;
    private final WebClient alice;
    private final ModuleHome module;

    DraftsTest(@TempDir Path directory) throws IOException {
        node = new TestNode(directory);
        TestNode.ok(node.run("user add", "name=alice", "role=Admin", "password=correct horse"));
        alice = new WebClient(node.home).login("alice", "correct horse");
        module = node.home.module("mirror");
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private static String content(String text) {
        return "content=" + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private <R extends Record> R ask(Class<R> type, String... words) throws IOException {
        WebClient.Reply reply = alice.ask(words);
        assertThat(reply.code()).as(reply.out()).isEqualTo("OK");
        return Json.read(type, reply.out());
    }

    private ModuleImpact.Node impact(String xml) throws IOException {
        return ask(ModuleImpact.class, "module impact", MODULE, "nodes=node1", content(xml))
                .nodes()
                .getFirst();
    }

    @Test
    void an_unsaved_text_gets_findings_at_their_lines_and_no_script_runs() throws IOException {
        node.configureMirror("30s");
        String saved = Files.readString(module.userconfig());
        Path ran = node.home.var().resolve("ran");
        TestNode.ok(
                node.run(
                        "module file write",
                        MODULE,
                        "name=bin/confcheck",
                        "expect=none",
                        content("#!/bin/sh\ntouch " + ran)));

        Validation bad =
                ask(
                        Validation.class,
                        "module validate",
                        MODULE,
                        content("<safe>\n<service mode='light' boot='of'\n colour='red'/></safe>"));
        assertThat(bad.valid()).isFalse();
        assertThat(bad.findings())
                .extracting(ConfigFinding::severity, ConfigFinding::line, ConfigFinding::column)
                .contains(tuple(Severity.ERROR, 2, 23), tuple(Severity.WARNING, 3, 2));
        assertThat(ask(Validation.class, "module validate", MODULE, content("")).valid()).isFalse();
        assertThat(ask(Validation.class, "module validate", MODULE).valid()).isTrue();
        assertThat(module.userconfig()).hasContent(saved);
        assertThat(ran).doesNotExist();
    }

    @Test
    void unsaved_scripts_count_and_are_not_saved() throws IOException {
        node.configureMirror("30s");
        String xml = content(withChecker("<custom ident='own' when='prim' exec='own.sh'/>"));
        assertThat(ask(Validation.class, "module validate", MODULE, xml).findings())
                .anyMatch(each -> each.what().contains("own.sh"));
        assertThat(
                        ask(
                                        Validation.class,
                                        "module validate",
                                        MODULE,
                                        xml,
                                        "scripts=own.sh:\nprestart:-")
                                .findings())
                .noneMatch(each -> each.what().contains("own.sh"))
                .anyMatch(each -> each.what().contains("prestart"));
        assertThat(alice.code("module validate", MODULE, "scripts=../own.sh:"))
                .isEqualTo("INVALID_ARGUMENT");
        assertThat(module.current().resolve("bin/own.sh")).doesNotExist();
        assertThat(node.home.safe().resolve("private/drafts")).isEmptyDirectory();
    }

    private String withChecker(String checker) throws IOException {
        return Files.readString(module.userconfig())
                .replace("</service>", "<check>" + checker + "</check></service>");
    }

    @Test
    void a_risk_is_refused_unless_it_is_forced() throws IOException {
        node.configureMirror("30s");
        TestNode.ok(node.run("module install", "module=other", "file=mirror.safe"));
        ModuleHome other = node.home.module("other");
        Files.delete(other.current().resolve("bin/config"));
        String xml =
                "<safe><service mode='light'><user><var name='SERVICES' value='service1.service'/></user></service></safe>";
        Files.writeString(other.userconfig(), xml);

        assertThat(node.run("config", "module=other").err())
                .contains("service1.service belongs to the module mirror", "--force");
        assertThat(other.safeconf()).doesNotExist();
        TestNode.ok(node.run("config", "module=other", "force=on"));
        TestNode.ok(node.run("config", "module=other", "strict=on"));

        Files.writeString(other.userconfig(), xml.replace("service1", "service2"));
        TestNode.Result forced = node.run("config", "module=other", "force=on");
        TestNode.ok(forced);
        assertThat(forced.err()).contains("service2.service belongs to the module mirror");
    }

    @Test
    void only_the_command_line_has_variables() throws IOException {
        node.configureMirror("30s");
        Files.writeString(
                module.userconfig(),
                Files.readString(module.userconfig()).replace("service1, service2", "%PATH%"));

        assertThat(ask(Validation.class, "module validate", MODULE).findings())
                .extracting(ConfigFinding::severity, ConfigFinding::what)
                .contains(tuple(Severity.ERROR, "%PATH% is not defined"));
        TestNode.ok(node.runAs(Map.of("PATH", "typed"), "config", MODULE));
        assertThat(module.safeconf()).content().contains("typed");
        assertThat(ask(Validation.class, "module validate", MODULE).valid()).isFalse();
        assertThat(alice.code("confcheck", MODULE)).isEqualTo("OK");

        // Once it has been applied as literal text, a web request changes nothing about it.
        TestNode.ok(node.run("config", MODULE));
        assertThat(ask(Validation.class, "module validate", MODULE).valid()).isTrue();
        assertThat(alice.code("config", MODULE)).isEqualTo("OK");
    }

    @Test
    void the_impact_on_a_module_follows_its_state_and_the_change() throws IOException {
        node.configureMirror("30s");
        String xml = Files.readString(module.userconfig());
        String live = xml.replace("timeout=\"30s\"", "timeout=\"40s\"");
        String moved = xml.replace("127.0.0.77", "127.0.0.78");
        assertThat(ask(ModuleImpact.class, "module impact", MODULE, content(moved)).nodes())
                .extracting(ModuleImpact.Node::node, ModuleImpact.Node::effect)
                .startsWith(tuple("node1", Effect.STOPPED))
                .hasSize(2);

        TestNode.ok(node.run("start", MODULE));
        TestNode.await("the start", () -> node.isState("ALONE Ready"));
        assertThat(impact(live).effect()).isEqualTo(Effect.LIVE);
        assertThat(impact(live).liveChanges()).anyMatch(each -> each.contains("heart@timeout"));
        assertThat(impact(moved).effect()).isEqualTo(Effect.NEEDS_STOP);
        assertThat(impact(moved).reasons()).singleElement().asString().contains("127.0.0.78");
        // Without a secondary, the key of a mirror can change.
        assertThat(
                        ask(ModuleImpact.class, "module impact", MODULE, "nodes=node1", "key=new")
                                .nodes())
                .extracting(ModuleImpact.Node::effect)
                .containsExactly(Effect.LIVE);

        String cluster = Files.readString(node.home.cluster().resolve("cluster.xml"));
        ClusterImpact renamedLan =
                ask(
                        ClusterImpact.class,
                        "cluster impact",
                        content(cluster.replace("default", "other")));
        assertThat(renamedLan.nodes().getFirst().modules())
                .extracting(
                        ClusterImpact.AffectedModule::module,
                        ClusterImpact.AffectedModule::running,
                        ClusterImpact.AffectedModule::effect)
                .containsExactly(tuple("mirror", true, ClusterEffect.Kind.STOPS));
        // The fake module exits without an answer.
        node.run("stop", MODULE);
        TestNode.ok(node.run("waitstop", MODULE));
    }

    @Test
    void a_node_reports_what_stands_against_the_text_of_another() throws IOException {
        node.configureMirror("30s");
        String xml = Files.readString(module.userconfig());
        assertThat(
                        node.run(
                                        "impact module",
                                        MODULE,
                                        "id=1",
                                        content(xml.replace("repdir", "absent")))
                                .out())
                .contains("would refuse it", "absent does not exist");
        assertThat(
                        node.run(
                                        "impact module",
                                        "module=new",
                                        "id=2",
                                        content(
                                                "<safe><service mode='light'><user/></service></safe>"))
                                .out())
                .contains("gets its first configuration");
        Files.writeString(module.userconfig(), xml + "\n");
        assertThat(node.run("impact module", MODULE, "id=1", content(xml)).out())
                .contains("was edited here and not applied");
    }

    @Test
    void a_cluster_text_is_checked_and_compared_with_the_applied_one() throws IOException {
        assertThat(ask(NodeAddresses.class, "cluster addresses").node()).isNull();
        assertThat(
                        ask(
                                        Validation.class,
                                        "cluster validate",
                                        content("<cluster>\n<lan/></cluster>"))
                                .findings())
                .extracting(ConfigFinding::line)
                .contains(2);
        assertThat(
                        ask(
                                        ClusterImpact.class,
                                        "cluster impact",
                                        content(TestNode.CLUSTER.formatted(4800)))
                                .added())
                .containsExactly("node2");

        node.configureMirror("30s");
        String xml = Files.readString(node.home.cluster().resolve("cluster.xml"));
        assertThat(
                        ask(
                                        ClusterImpact.class,
                                        "cluster impact",
                                        content(xml.replace("node2", "b")))
                                .renamed())
                .isEqualTo(Map.of("node2", "b"));
        ClusterImpact replaced =
                ask(
                        ClusterImpact.class,
                        "cluster impact",
                        content(xml.replace("node2", "b").replace("127.0.0.2", "127.0.0.3")));
        assertThat(replaced.added()).containsExactly("b");
        assertThat(replaced.removed()).containsExactly("node2");
        assertThat(alice.ask("cluster probe", "address=127.0.0.1").member("outcome"))
                .isEqualTo("MEMBER");
        assertThat(alice.code("cluster probe", "address=10.0.")).isEqualTo("INVALID_ARGUMENT");
    }

    @Test
    void the_data_of_a_mirror_is_counted() throws IOException {
        node.configureMirror("30s");
        Path file = Files.writeString(node.home.var().resolveSibling("repdir/a"), "abc");
        long modified = Files.getLastModifiedTime(file).toMillis() / 1000;
        String path = String.valueOf(file.getParent());
        assertThat(ask(ModuleData.class, "module data", MODULE))
                .isEqualTo(
                        new ModuleData(
                                false,
                                List.of(
                                        new ModuleData.Directory(
                                                path, true, 1, 3, modified, true, null))));

        Files.delete(file);
        Files.delete(Path.of(path));
        GenerationFile.open(module.generationSlots(), GenerationRecord.empty(1).first(7)).close();
        assertThat(ask(ModuleData.class, "module data", MODULE))
                .isEqualTo(
                        new ModuleData(
                                true,
                                List.of(
                                        new ModuleData.Directory(
                                                path, false, 0, 0, null, true, null))));
    }

    @Test
    void a_script_from_a_browser_runs_before_the_module_was_ever_configured() throws Exception {
        assertThat(alice.code("module install", MODULE, "template=mirror")).isEqualTo("OK");
        String typed = content("#!/bin/sh\nexit 7\n");
        assertThat(alice.code("module file write", MODULE, "name=bin/update", "expect=none", typed))
                .isEqualTo("OK");
        Path script = module.current().resolve("bin/update");
        assertThat(new ProcessBuilder(script.toString()).start().waitFor()).isEqualTo(7);
        assertThat(Files.readString(script)).isEqualTo("#!/bin/sh\nexit 7\n");
        assertThat(
                        alice.code(
                                "module file write",
                                MODULE,
                                "name=bin/request.txt",
                                "expect=none",
                                content("GET /\r\n")))
                .isEqualTo("OK");
        assertThat(module.current().resolve("bin/request.txt")).hasSize(7);
        assertThat(alice.code("module file read", MODULE, "name=conf/userconfig.xml"))
                .isEqualTo("OK");
        assertThat(ask(ConfigInfo.class, "confinfo", MODULE).active()).isNull();
    }

    @Test
    void unapplied_edits_are_visible_and_can_be_compared_and_undone() throws IOException {
        node.configureMirror("30s");
        ConfigInfo.Version active =
                Objects.requireNonNull(ask(ConfigInfo.class, "confinfo", MODULE).active());
        assertThat(active.ownKey()).isFalse();
        String date = "date=" + node.run("confhistory", MODULE).out().strip().split("\\s+", 2)[0];
        Files.writeString(
                module.userconfig(), Files.readString(module.userconfig()) + "<!-- edit -->\n");
        assertThat(ask(ConfigInfo.class, "confinfo", MODULE).current().signature())
                .isNotEqualTo(active.signature());
        assertThat(alice.ask("confdiff", MODULE, date).member("diff")).contains("+<!-- edit -->");
        assertThat(alice.code("confrestore", MODULE, date)).isEqualTo("OK");
        assertThat(ask(ConfigInfo.class, "confinfo", MODULE).current().signature())
                .isEqualTo(active.signature());
        assertThat(alice.code("module genkey", MODULE)).isEqualTo("OK");
        assertThat(ask(ConfigInfo.class, "confinfo", MODULE).current().ownKey()).isTrue();
    }

    @Test
    void templates_and_the_vocabulary_are_described() throws IOException {
        TemplateList.Template mirror =
                ask(TemplateList.class, "module templates").templates().getFirst();
        assertThat(mirror.category()).isEqualTo("generic");
        assertThat(mirror.description()).startsWith("Failover between two nodes");
        assertThat(
                        Base64.getDecoder()
                                .decode(
                                        alice.ask("module template", "template=" + mirror.name())
                                                .member("content")))
                .isEqualTo(
                        Files.readAllBytes(node.home.applicationModules().resolve(mirror.name())));
        assertThat(alice.code("module template", "template=../../var/c.xml"))
                .isEqualTo("NOT_FOUND");

        Vocabularies words = ask(Vocabularies.class, "module vocabulary");
        assertThat(words.cluster().getFirst().children()).containsExactly("lans");
        assertThat(words.userconfig())
                .filteredOn(each -> each.path().equals("safe/service/rfs"))
                .flatMap(each -> each.attributes())
                .anySatisfy(each -> {
                    assertThat(each.name()).isEqualTo("async");
                    assertThat(each.values()).containsExactlyInAnyOrder("second", "none");
                    assertThat(each.defaultValue()).isEqualTo("none");
                    assertThat(each.live()).isTrue();
                });
    }
}
