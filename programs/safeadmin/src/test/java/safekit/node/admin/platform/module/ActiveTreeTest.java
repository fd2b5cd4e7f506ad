package safekit.node.admin.platform.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.linux.file.FileTree;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;

/** A script keeps its working directory, whatever becomes of the configuration that it began in. */
class ActiveTreeTest {
    @TempDir private Path directory;
    private ModuleHome module;
    private ActiveTree tree;

    @BeforeEach
    void configure() throws IOException {
        module = new Home(directory, directory.resolve("var")).module("db");
        tree = new ActiveTree(module);
        Files.writeString(tree.draft().resolve("name"), "first");
        tree.swap();
        tree.commit();
    }

    /** A script that reads a file of its directory when its input ends. */
    private Process script() throws IOException {
        return new ProcessBuilder("sh", "-c", "cat >/dev/null; cat name")
                .directory(module.active().toFile())
                .redirectErrorStream(true)
                .start();
    }

    private static String output(Process script) throws IOException {
        script.getOutputStream().close();
        try (var output = script.inputReader()) {
            return output.readLine();
        }
    }

    @Test
    void a_configuration_that_is_refused_stays_for_the_script_that_began_in_it()
            throws IOException {
        Files.writeString(tree.draft().resolve("name"), "second");
        tree.swap();
        Process script = script();
        tree.swapBack();
        assertThat(output(script)).isEqualTo("second");
        assertThat(module.active().resolve("name")).hasContent("first");
        tree.forget();
        assertThat(FileTree.parent(module.active()).toFile().list()).containsExactly("db");
    }

    @Test
    void refused_configurations_that_nobody_uses_do_not_pile_up() throws IOException {
        Files.writeString(tree.draft().resolve("name"), "second");
        tree.swap();
        tree.swapBack();
        assertThat(FileTree.parent(module.active()).toFile().list()).containsExactly("db");
    }

    @Test
    void the_former_configuration_stays_when_safeadmin_dies_in_the_middle_of_a_swap()
            throws IOException {
        Process script = script();
        Path draft = tree.draft();
        Files.writeString(draft.resolve("name"), "second");
        FileTree.exchange(draft, module.active());
        tree.recover();
        assertThat(output(script)).isEqualTo("first");
        assertThat(module.active().resolve("name")).hasContent("second");
    }
}
