package safekit.core.config.init;

import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Findings;
import safekit.core.config.Parsed;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.application.ApplicationKind;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.XmlElement;
import safekit.core.config.xml.XmlReader;

/**
 * What a template says about itself in conf/template.xml (docs/manual/templates.md).
 *
 * @param importKind which of its own imports SafeKit runs for it, if any
 */
public record TemplateDeclaration(
        String title,
        String description,
        @Nullable ImportKind importKind,
        List<TemplateParameter> parameters) {
    public static final String FILE = "conf/template.xml";

    /** The sources that SafeKit imports without a script. */
    public enum ImportKind {
        SERVER,
        DOCKER
    }

    /** The file's name is only for messages. */
    public static Parsed<TemplateDeclaration> read(String file, String text) {
        var findings = new Findings(file);
        List<XmlElement> roots = XmlReader.read(text, findings);
        if (roots.isEmpty()) {
            return new Parsed<>(null, findings.inReadingOrder());
        }
        var reader = new ElementReader(roots.getFirst(), findings);
        var declaration =
                new TemplateDeclaration(
                        reader.required("title"),
                        reader.text("description", "").replaceAll("\\s+", " "),
                        importKind(reader),
                        reader.children("parameter").stream()
                                .map(each -> TemplateParameter.read(each, findings))
                                .toList());
        reader.finish();
        return new Parsed<>(declaration, findings.inReadingOrder());
    }

    private static @Nullable ImportKind importKind(ElementReader reader) {
        String word = reader.text("import", "");
        reader.expect("import", word.matches("(server|docker)?"), "server or docker");
        return switch (word) {
            case "server" -> ImportKind.SERVER;
            case "docker" -> ImportKind.DOCKER;
            default -> null;
        };
    }

    /** Without that file, the parameters are the standard macros that userconfig.xml has. */
    public static TemplateDeclaration implicit(String userconfig) {
        return new TemplateDeclaration(
                "",
                "",
                null,
                Stream.of(
                                TemplateParameter.VIRTUAL_IP,
                                TemplateParameter.DIRECTORY,
                                TemplateParameter.SERVICES)
                        .filter(name -> FilledTemplate.has(userconfig, name))
                        .map(TemplateParameter::required)
                        .toList());
    }

    /** Reads a template's userconfig.xml. Its macros have no values yet, so there is no root. */
    public static ApplicationKind kindOf(String userconfig) {
        var variables = new HashMap<String, String>();
        XmlReader.read(userconfig, new Findings("userconfig.xml")).stream()
                .flatMap(safe -> safe.children("service").stream())
                .flatMap(service -> service.children("user").stream())
                .flatMap(user -> user.children("var").stream())
                .forEach(each -> variables.put(each.value("name"), each.value("value")));
        return ApplicationKind.of(variables, List.of());
    }

    public boolean isImplicit() {
        return title.isEmpty();
    }

    public boolean declares(String name) {
        return parameters.stream().anyMatch(each -> each.name().equals(name));
    }
}
