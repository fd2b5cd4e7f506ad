package safekit.core.config.init;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.User;
import safekit.core.config.module.replication.ReplicatedDirectory;

/**
 * New values for the macros of an existing module, which are read as {@code init} reads answers.
 */
public final class MacroChange {
    private final Map<String, String> current;
    private final List<String> movable;
    private final Map<String, TemplateParameter> declared = new LinkedHashMap<>();
    private final Map<String, String> changed = new LinkedHashMap<>();

    /**
     * @param parameters those of the module's template; empty if it has none
     */
    public MacroChange(
            ModuleConfig config, List<TemplateParameter> parameters, Map<String, String> typed) {
        current = macros(config);
        movable =
                config.directories().stream()
                        .filter(each -> !each.hasImage())
                        .map(ReplicatedDirectory::directory)
                        .toList();
        parameters.forEach(each -> declared.put(each.name(), each));
        for (var each : typed.entrySet()) {
            String name = each.getKey();
            String value =
                    declared.getOrDefault(name, TemplateParameter.required(name))
                            .normalize(each.getValue());
            if (!value.equals(current.get(name))) {
                changed.put(name, value);
            }
        }
    }

    private static Map<String, String> macros(ModuleConfig config) {
        var macros = new LinkedHashMap<String, String>();
        config.macros().forEach(each -> macros.put(each.name(), each.value()));
        return macros;
    }

    private boolean isDirectory(String name) {
        TemplateParameter parameter = declared.get(name);
        return name.equals(TemplateParameter.DIRECTORY)
                || (parameter != null && parameter.type() == TemplateParameter.Type.REPLICATED);
    }

    /** The new paths of replicated directories, by their present ones. */
    public Map<String, String> moves() {
        var moves = new LinkedHashMap<String, String>();
        changed.forEach((name, value) -> {
            if (isDirectory(name)) {
                moves.put(current.getOrDefault(name, ""), value);
            }
        });
        return moves;
    }

    /** The new data directory; null if it stays. */
    public @Nullable String directory() {
        return changed.get(TemplateParameter.DIRECTORY);
    }

    /**
     * Adds what belongs to the new data directory, such as its unit and its configuration. The
     * other answers of the administrator stay.
     *
     * @param discovered the output of {@code setup discover}
     */
    public void follow(String discovered) {
        for (String line : discovered.lines().toList()) {
            String[] pair = line.split("=", 2);
            if (pair.length == 2
                    && current.containsKey(pair[0])
                    && !pair[1].equals(current.get(pair[0]))
                    && (isDirectory(pair[0]) || !declared.containsKey(pair[0]))) {
                changed.putIfAbsent(pair[0], pair[1]);
            }
        }
    }

    /** Why the change is refused; null if it is not. */
    public @Nullable String rejection() {
        for (var each : changed.entrySet()) {
            String name = each.getKey();
            if (!current.containsKey(name)) {
                return "the module has no macro %s; its macros are %s"
                        .formatted(name, current.keySet());
            }
            if (name.equals(TemplateParameter.VIRTUAL_IP)) {
                return "to change VIRTUAL_IP, use safekit module set-vip";
            }
            TemplateParameter parameter = declared.get(name);
            if (isDirectory(name)
                    && !(movable.contains(current.get(name)) && each.getValue().startsWith("/"))) {
                return name
                        + " cannot move: that needs a replicated directory without an image, and a new absolute path";
            }
            if (parameter != null
                    && parameter.type() == TemplateParameter.Type.SIZE
                    && !name.equals(User.MEMORY)) {
                return name + " applies only to a new image: use safekit image grow";
            }
            String reason = parameter == null ? null : parameter.reject(each.getValue());
            if (reason != null) {
                return reason;
            }
        }
        return null;
    }

    /**
     * Whether a start script may read one of the changed macros.
     *
     * @param selectsServices whether the module's scripts can start and stop single services
     */
    public boolean needsRestart(ModuleConfig config, boolean selectsServices) {
        return !changed.keySet().stream()
                .allMatch(name ->
                        switch (name) {
                            case User.SERVICES, User.HELPERS -> selectsServices;
                            default -> config.kind().follows(name);
                        });
    }

    public boolean isDoneIn(ModuleConfig config) {
        return macros(config).entrySet().containsAll(changed.entrySet())
                && config.directories().stream()
                        .map(ReplicatedDirectory::directory)
                        .toList()
                        .containsAll(moves().values());
    }

    public String summary() {
        return changed.entrySet().stream()
                        .map(each ->
                                "%s changes from '%s' to '%s'."
                                        .formatted(
                                                each.getKey(),
                                                current.get(each.getKey()),
                                                each.getValue()))
                        .collect(Collectors.joining(" "))
                + (moves().isEmpty()
                        ? ""
                        : "\nThe application continues with the files that this node has in %s. Nothing is copied from %s, which stays on both nodes."
                                .formatted(
                                        String.join(" and ", moves().values()),
                                        String.join(" and ", moves().keySet())));
    }

    public String edit(String userconfig) {
        String xml = userconfig;
        for (var each : changed.entrySet()) {
            xml = FilledTemplate.with(xml, each.getKey(), each.getValue());
        }
        // Only the data directory is replicated through its macro.
        for (var each : moves().entrySet()) {
            xml = xml.replace(replicated(each.getKey()), replicated(each.getValue()));
        }
        return xml;
    }

    private static String replicated(String directory) {
        return "<replicated dir=\"" + FilledTemplate.escaped(directory) + "\"";
    }
}
