package safekit.api.config;

import java.util.List;
import java.util.stream.Stream;
import safekit.api.Printer;
import safekit.api.Result;
import safekit.core.config.ConfigVocabulary;

/** The elements and attributes of the two configuration files. */
public record Vocabularies(
        List<ConfigVocabulary.Element> userconfig, List<ConfigVocabulary.Element> cluster)
        implements Result {
    @Override
    public void print(Printer out) {
        for (var element : Stream.concat(userconfig.stream(), cluster.stream()).toList()) {
            out.line(element.path());
            element.attributes()
                    .forEach(each ->
                            out.line("    %-20s %s".formatted(each.name(), each.expected())));
        }
    }
}
