package safekit.core.config.module;

import static safekit.core.config.DurationUnit.MILLISECOND;

import java.time.Duration;
import java.util.List;
import safekit.core.config.xml.CustomXml;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;
import safekit.core.config.xml.XmlBuilder;
import safekit.core.ha.failover.Statement;

/**
 * {@code <failover>}: when rules are evaluated, and the user's rules in either language. If {@code
 * extendsDefaults} is false, they replace the default rules.
 */
public record Failover(
        @Setting(name = "extends", byDefault = "yes") boolean extendsDefaults,
        @Setting(name = "period", unit = MILLISECOND) Duration period,
        @Setting(name = "handle_time", unit = MILLISECOND, min = 0) Duration handleTime,
        List<Line> lines,
        Source source)
        implements CustomXml {
    /** A statement and its place in the file. For Lua this is the begin of the line. */
    public record Line(Statement statement, Source source) {}

    @Override
    public void customize(XmlBuilder xml) {
        if (!lines.isEmpty()) {
            StringBuilder rules = new StringBuilder("\n");
            lines.forEach(line -> rules.append(line.statement().text()).append('\n'));
            xml.addText(rules.toString(), lines.getFirst().source().at());
        }
    }
}
