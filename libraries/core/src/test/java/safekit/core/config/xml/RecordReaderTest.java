package safekit.core.config.xml;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import safekit.core.config.Finding;
import safekit.core.config.Findings;

/** A declaration alone is enough to read, check and write a setting. */
class RecordReaderTest {
    private final Findings findings = new Findings("test.xml");

    public record Sample(
            @Setting(name = "count", byDefault = "3", max = 9) int count,
            @Setting(name = "wait", byDefault = "5", omitDefault = true) Duration delay,
            @Setting(name = "fast", byDefault = "no") boolean fast) {}

    @Test
    void writes_normalized_values_and_the_defaults_that_are_not_omitted() {
        assertThat(rewrite("<s/>")).contains("<s count=\"3\" fast=\"no\"/>");
        assertThat(rewrite("<s fast='yes' wait='2m'/>"))
                .contains("<s count=\"3\" wait=\"120s\" fast=\"yes\"/>");
        assertThat(findings.inReadingOrder()).isEmpty();
    }

    @Test
    void reports_invalid_values_and_uses_the_defaults() {
        assertThat(rewrite("<s count='10' wait='0' fast='on'/>")).isEqualTo(rewrite("<s/>"));
        assertThat(findings.inReadingOrder())
                .map(Finding::subject)
                .containsExactly("10", "0", "on");
    }

    private String rewrite(String text) {
        var reader = new ElementReader(XmlReader.read(text, findings).getFirst(), findings);
        var xml = new XmlBuilder("s", Source.NOWHERE);
        RecordWriter.write(reader.read(Sample.class), xml);
        reader.finish();
        return XmlPrinter.print(xml.build());
    }
}
