package safekit.core.config.init;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.User;

/**
 * New values for the macros of an existing module, which are read as {@code init} reads answers.
 */
public final class MacroChange {
    private final Map<String, String> current;
    private final Map<String, TemplateParameter> declared = new LinkedHashMap<>();
    private final Map<String, String> changed = new LinkedHashMap<>();

    /**
     * @param parameters those of the module's template; empty if it has none
     */
    public MacroChange(
            ModuleConfig config, List<TemplateParameter> parameters, Map<String, String> typed) {
        current = macros(config);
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
            if (name.equals(TemplateParameter.DIRECTORY)
                    || (parameter != null
                            && parameter.type() == TemplateParameter.Type.REPLICATED)) {
                return name
                        + " is a replicated directory, which this command cannot move: see changing-a-module.md in the manual";
            }
            if (parameter != null && parameter.type() == TemplateParameter.Type.SIZE) {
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
                            case User.PORTS -> config.isSelfContained();
                            case User.SERVICES, User.HELPERS -> selectsServices;
                            default -> false;
                        });
    }

    public boolean isDoneIn(ModuleConfig config) {
        return macros(config).entrySet().containsAll(changed.entrySet());
    }

    public String summary() {
        return changed.entrySet().stream()
                .map(each ->
                        "%s changes from '%s' to '%s'."
                                .formatted(
                                        each.getKey(), current.get(each.getKey()), each.getValue()))
                .collect(Collectors.joining(" "));
    }

    public String edit(String userconfig) {
        String xml = userconfig;
        for (var each : changed.entrySet()) {
            xml = FilledTemplate.with(xml, each.getKey(), each.getValue());
        }
        return xml;
    }
}
