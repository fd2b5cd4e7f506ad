package safekit.core.config.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import safekit.core.config.module.ConfigEdits;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.application.User;
import safekit.core.diagnostics.problem.Text;

/**
 * What a template says about a service on this node: the output of {@code setup describe}
 * (docs/manual/templates.md).
 *
 * @param lines each {@code KEY=VALUE}
 */
public record ServiceDescription(String service, String template, List<String> lines) {
    /** The module's script that runs the checker of a template. */
    public static final String CHECKER = "service-checker";

    public static final String CHECKER_SCRIPT =
            """
            #!/bin/sh
            # service-checker MODULE RESOURCE TEMPLATE UNIT: checks a service as its template does.
            exec "$SAFEBIN/service-template" checker "$3" "$4" "$2"
            """;

    public List<String> values(String key) {
        return values(lines, key);
    }

    private static List<String> values(List<String> lines, String key) {
        return lines.stream()
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .filter(value -> !value.isEmpty())
                .distinct()
                .toList();
    }

    /** Its directories, each with its reason. */
    public Map<String, Text> directories() {
        var all = new LinkedHashMap<String, Text>();
        values("DATA").forEach(each -> all.put(each, phrase("init.data.template", each, service)));
        values("CONFIGURATION")
                .forEach(each ->
                        all.put(each, phrase("init.configuration.template", each, service)));
        return all;
    }

    public boolean hasCheck() {
        return !values("CHECK").isEmpty();
    }

    /**
     * Adds its checker and its log to a module, and the settings of those of its directories that
     * have none yet.
     *
     * @param setsCommit false if the administrator has chosen a commit mode
     */
    public String addTo(String userconfig, boolean setsCommit) {
        String xml = userconfig;
        for (String directory : values("DATA")) {
            xml = withSettings(xml, directory, setsCommit);
        }
        for (String log : values("LOG")) {
            xml = FilledTemplate.withVariable(xml, User.logVariable(service), log);
        }
        return hasCheck()
                ? ConfigEdits.withChecker(
                        xml,
                        "<custom ident=\"%s\" when=\"prim\" exec=\"%s\" arg=\"%s %s\" action=\"restart\"/>"
                                .formatted(
                                        User.ident(service),
                                        CHECKER,
                                        template,
                                        FilledTemplate.escaped(service)))
                : xml;
    }

    private String withSettings(String xml, String directory, boolean setsCommit) {
        List<String> own =
                lines.stream()
                        .skip(lines.indexOf("DATA=" + directory) + 1L)
                        .takeWhile(line -> !line.startsWith("DATA="))
                        .toList();
        String escaped = FilledTemplate.escaped(directory);
        boolean isFirst = xml.contains("<macro name=\"DIRECTORY\" value=\"" + escaped + "\"");
        String tag = "<replicated dir=\"" + (isFirst ? "%DIRECTORY%" : escaped) + "\"";
        var element = new StringBuilder(tag);
        if (setsCommit) {
            values(own, "COMMIT").forEach(each -> element.append(" commit=\"" + each + "\""));
            values(own, "WRITEBACK").forEach(each -> element.append(" writeback=\"" + each + "\""));
        }
        values(own, "IMAGE")
                .forEach(each -> element.append(" image=\"" + each + "\" dirsync=\"on\""));
        String children = String.join("", values(own, "CHILD"));
        return xml.replace(
                tag + "/>",
                element + (children.isEmpty() ? "/>" : ">" + children + "</replicated>"));
    }
}
