package safekit.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.node.home.ModuleHome;
import safekit.node.setup.PairFile;

class IgnoredOptionsTest {
    @TempDir Path directory;

    @Test
    void an_option_is_named_only_where_another_overrides_it() throws IOException {
        try (var node = new TestNode(directory)) {
            node.configureMirror("3000");

            assertThat(node.run("module getports", "id=3").err()).isEmpty();
            assertThat(node.run("module getports", "module=mirror", "id=3").err())
                    .isEqualTo("Warning: -i has no effect with -m\n");
            assertThat(node.run("config", "module=mirror", "force=on").err())
                    .doesNotContain("--strict");
            TestNode.Result both = node.run("config", "module=mirror", "force=on", "strict=on");
            assertThat(both.err()).contains("--strict has no effect");
            assertThat(both.code()).isZero();
        }
    }

    @Test
    void only_a_mirror_gets_a_peer() throws IOException {
        try (var node = new TestNode(directory)) {
            node.configureMirror("3000");
            TestNode.ok(node.run("module install", "module=single", "file=mirror"));
            ModuleHome module = node.home.module("single");
            Files.writeString(module.userconfig(), "<safe><service mode='light'/></safe>");

            assertThat(node.run("config", "module=single", "peer=node2").err())
                    .contains("--peer has no effect");
            assertThat(PairFile.read(module).nodes()).isEmpty();
        }
    }

    @Test
    void values_that_cancel_each_other_are_named() throws IOException {
        try (var node = new TestNode(directory)) {
            node.configureMirror("3000");
            assertThat(node.run("stop", "module=mirror", "identity=checker", "user=admin").err())
                    .contains("-u has no effect with -i");
            assertThat(node.run("stop", "module=mirror", "identity=checker").err())
                    .doesNotContain("no effect");
            assertThat(
                            node.run(
                                            "notification set program",
                                            "name=pager",
                                            "command=/bin/true",
                                            "events=None,failover")
                                    .err())
                    .contains("none has no effect");
        }
    }
}
