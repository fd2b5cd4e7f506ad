package safekit.core.config.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The answers are written into the delivered module, which stays readable. */
class FilledTemplateTest {
    private static String delivered() throws IOException {
        String root = System.getProperty("repository.root", "..");
        return Files.readString(Path.of(root, "packaging/templates/mirror/conf/userconfig.xml"));
    }

    private static ModuleConfig read(String xml) {
        return ModuleReader.read("userconfig.xml", xml, Map.of()).usable();
    }

    private static List<String> heartbeats(String xml) {
        return Objects.requireNonNull(read(xml).heart()).heartbeats().stream()
                .map(each -> each.lan().name() + " " + each.ident())
                .toList();
    }

    @Test
    void a_macro_gets_its_value_and_all_else_stays() throws IOException {
        String before = delivered();
        assertThat(FilledTemplate.has(before, "DIRECTORY")).isTrue();
        assertThat(FilledTemplate.has(before, "PORT")).isFalse();
        String after = FilledTemplate.with(before, "DIRECTORY", "/data/$1 <&\">");
        assertThat(read(after).directories().getFirst().directory()).isEqualTo("/data/$1 <&\">");
        assertThat(after.replaceFirst("/data/.*&quot;>", "/repdir")).isEqualTo(before);
    }

    @Test
    void heartbeats_go_through_all_lans_and_the_data_through_the_last() throws IOException {
        String text = FilledTemplate.onLans(delivered(), List.of("office", "cable"));
        assertThat(text).contains("<!-- Directory that is replicated. -->");
        assertThat(heartbeats(text)).containsExactly("office office", "cable flow");
        assertThat(heartbeats(FilledTemplate.onLans(delivered(), List.of("office"))))
                .containsExactly("office office");
    }
}
