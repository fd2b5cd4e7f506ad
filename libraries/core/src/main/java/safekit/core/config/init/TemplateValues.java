package safekit.core.config.init;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Findings;
import safekit.core.config.IpAddress;
import safekit.core.config.Spelling;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.xml.XmlElement;
import safekit.core.config.xml.XmlReader;

/**
 * The values of a template's parameters. An answer overrides what the template's setup script has
 * discovered on this node, which overrides the macro in userconfig.xml.
 */
public final class TemplateValues {
    private static final Pattern DISCOVERY = Pattern.compile("([A-Za-z]\\w*)([=!])(.*)");

    private final TemplateDeclaration declaration;
    private final Map<String, String> answers;
    private final Map<String, String> macros = new LinkedHashMap<>();
    private final Map<String, String> discovered = new LinkedHashMap<>();
    private final Map<String, String> rejections = new LinkedHashMap<>();
    private final Map<String, TemplateParameter> parameters = new LinkedHashMap<>();

    /**
     * @param answers by their keys, after {@link #withSettings}
     * @param discovery the output of {@code setup discover}
     */
    public TemplateValues(
            TemplateDeclaration declaration,
            String userconfig,
            Map<String, String> answers,
            String discovery) {
        this.declaration = declaration;
        this.answers = answers;
        ModuleConfig config = ModuleReader.read("", userconfig, Map.of()).value();
        if (config != null) {
            config.macros().forEach(each -> macros.put(each.name(), each.value()));
        }
        declaration.parameters().forEach(each -> parameters.put(each.name(), each));
        discovery.lines().forEach(this::readDiscovery);
    }

    private void readDiscovery(String line) {
        Matcher found = DISCOVERY.matcher(line);
        if (found.matches()) {
            (found.group(2).equals("=") ? discovered : rejections)
                    .put(found.group(1), found.group(3).strip());
        } else if (line.startsWith("<parameter")) {
            var findings = new Findings("setup discover");
            for (XmlElement element : XmlReader.read(line, findings)) {
                TemplateParameter parameter = TemplateParameter.read(element, findings);
                parameters.putIfAbsent(parameter.name(), parameter);
            }
        }
    }

    /** Lets {@code --ports} and {@code --image} answer the parameters PORTS and SIZE. */
    public static Map<String, String> withOptions(
            Map<String, String> answers, TemplateDeclaration declaration) {
        var all = new LinkedHashMap<>(answers);
        String ports = all.get("ports");
        if (ports != null && declaration.declares(TemplateParameter.PORTS)) {
            all.putIfAbsent(
                    TemplateParameter.keyOf(TemplateParameter.PORTS),
                    String.join(",", TypedAnswers.ports(ports)));
        }
        if (all.containsKey("image") && declaration.declares(TemplateParameter.SIZE)) {
            all.putIfAbsent(TemplateParameter.keyOf(TemplateParameter.SIZE), all.remove("image"));
        }
        return all;
    }

    /** Whether the source of an import has this address now, and gives it up in the cutover. */
    public boolean adopts(IpAddress address) {
        return TypedAnswers.services(discovered.getOrDefault("ADOPTED_ADDRESSES", "")).stream()
                .anyMatch(each -> address.equals(IpAddress.parse(each)));
    }

    /** Adds an answer for each {@code NAME=VALUE}, unless the dialog has given a newer one. */
    public static Map<String, String> withSettings(
            Map<String, String> answers, List<String> settings) {
        var all = new LinkedHashMap<String, String>();
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            all.put(TemplateParameter.keyOf(pair[0].strip()), pair[1]);
        }
        all.putAll(answers);
        return all;
    }

    /** The parameters that apply with the answers so far. */
    public List<TemplateParameter> parameters() {
        return parameters.values().stream().filter(this::applies).toList();
    }

    private boolean applies(TemplateParameter parameter) {
        String when = parameter.when();
        return when.isEmpty() || value(when.replace("!", "")).isEmpty() == when.startsWith("!");
    }

    /** Empty if there is none. The macros of a virtual IP and of generic templates are examples. */
    public String defaultValue(String name) {
        boolean isExample = declaration.isImplicit() || name.equals(TemplateParameter.VIRTUAL_IP);
        return discovered.getOrDefault(name, isExample ? "" : macros.getOrDefault(name, ""));
    }

    public String value(String name) {
        String answer = answers.get(TemplateParameter.keyOf(name));
        return answer == null ? defaultValue(name) : parameter(name).normalize(answer);
    }

    private TemplateParameter parameter(String name) {
        return parameters.getOrDefault(name, TemplateParameter.required(name));
    }

    /** Why the value is wrong; null if it is not. Macros can be set without being declared. */
    public @Nullable String reject(String name) {
        if (parameters.containsKey(name)) {
            String reason = parameter(name).reject(value(name));
            return reason == null ? rejections.get(name) : reason;
        }
        if (macros.containsKey(name)) {
            return null;
        }
        String hint = Spelling.hint(name, parameters.keySet());
        return "the template has no parameter %s: %s"
                .formatted(
                        name, hint.isEmpty() ? "safekit init questions TEMPLATE lists them" : hint);
    }

    /** The variables of {@code setup discover}: only the answers, and not the password. */
    public Map<String, String> answered() {
        Map<String, String> all = environment();
        all.keySet().removeIf(name -> !answers.containsKey(TemplateParameter.keyOf(name)));
        all.remove(TemplateParameter.PASSWORD);
        return all;
    }

    /** All values. DIRECTORY is the first directory, and VIRTUAL_IP only the address. */
    public Map<String, String> environment() {
        var all = new LinkedHashMap<String, String>();
        Stream.concat(macros.keySet().stream(), parameters.keySet().stream())
                .forEach(name -> all.put(name, value(name).replace("\0", "")));
        all.computeIfPresent(
                TemplateParameter.DIRECTORY,
                (_, typed) -> TypedAnswers.directories(typed).stream().findFirst().orElse(""));
        all.computeIfPresent(
                TemplateParameter.VIRTUAL_IP,
                (_, typed) -> TypedAnswers.VirtualIp.parse(typed).address().split("/", 2)[0]);
        return all;
    }

    private boolean isReplicatedAlready(String directory) {
        String path = directory + "/";
        return TypedAnswers.directories(value(TemplateParameter.DIRECTORY)).stream()
                .anyMatch(each -> path.startsWith(each + "/"));
    }

    /**
     * Writes the values into userconfig.xml, except those that have an option of their own. A
     * parameter that the setup script has added becomes a variable, unless it has a macro.
     */
    public String fill(String userconfig) {
        String xml = userconfig;
        for (String name : macros.keySet()) {
            if (!TemplateParameter.OPTIONS.containsKey(name)
                    && (discovered.containsKey(name)
                            || answers.containsKey(TemplateParameter.keyOf(name)))) {
                xml = FilledTemplate.with(xml, name, value(name));
            }
        }
        for (TemplateParameter each : parameters()) {
            String value = value(each.name());
            if (value.isEmpty()) {
                continue;
            }
            if (each.type() == TemplateParameter.Type.REPLICATED) {
                boolean isMacro = macros.containsKey(each.name());
                for (String path :
                        isMacro ? List.of(value) : List.of(value.split(", *(?=/)", -1))) {
                    if (!isReplicatedAlready(path)) {
                        xml =
                                FilledTemplate.withReplicated(
                                        xml, isMacro ? "%" + each.name() + "%" : path);
                    }
                }
            } else if (!declaration.parameters().contains(each)
                    && !macros.containsKey(each.name())) {
                xml = FilledTemplate.withVariable(xml, each.name(), value);
            }
        }
        return xml;
    }
}
