package safekit.core.config.module.network;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Findings;
import safekit.core.config.Spelling;
import safekit.core.config.xml.XmlAttribute;
import safekit.core.config.xml.XmlElement;
import safekit.core.config.xml.XmlReader;

/** What a fence agent prints for the action {@code metadata}: its parameters and actions. */
public final class FenceMetadata {
    /** These agents report a successful power-off without controlling any machine. */
    private static final Set<String> PRETENDING =
            Set.of("fence_dummy", "fence_evacuate", "fence_heuristics_ping");

    private final Map<String, XmlElement> parameters;
    private final Map<String, XmlElement> actions;

    private FenceMetadata(XmlElement agent) {
        parameters = byName(agent, "parameters");
        actions = byName(agent, "actions");
    }

    /** Returns null if the text is not the metadata of an agent. */
    public static @Nullable FenceMetadata parse(String xml) {
        return XmlReader.read(xml, new Findings("metadata")).stream()
                .filter(root -> root.name().equals("resource-agent"))
                .findFirst()
                .map(FenceMetadata::new)
                .orElse(null);
    }

    private static Map<String, XmlElement> byName(XmlElement agent, String list) {
        var found = new LinkedHashMap<String, XmlElement>();
        agent.children().stream()
                .filter(child -> child.name().equals(list))
                .flatMap(child -> child.children().stream())
                .forEach(each -> found.put(attribute(each, "name"), each));
        return found;
    }

    private static String attribute(XmlElement element, String name) {
        XmlAttribute attribute = element.attribute(name);
        return attribute == null ? "" : attribute.value();
    }

    /** Checks a device that uses this agent. No finding repeats a value. */
    public void check(Fencing.Device device, Findings findings) {
        checkActions(device, findings);
        String agent = device.agent();
        String manual = "`man %s` lists them under STDIN PARAMETERS".formatted(agent);
        Set<String> given = new HashSet<>(Set.of("action"));
        for (Fencing.Parameter parameter : device.parameters()) {
            given.add(parameter.name());
            if (!parameters.containsKey(parameter.name())) {
                String hint = Spelling.hint(parameter.name(), parameters.keySet());
                findings.error(
                        parameter.source().of("name"),
                        "%s has no parameter '%s'".formatted(agent, parameter.name()),
                        "the agent accepts only the parameters in its metadata",
                        hint.isEmpty() ? manual : hint);
            }
        }
        parameters.forEach(
                (name, declared) -> {
                    if (isRequired(declared)
                            && !given.contains(name)
                            && !given.contains(attribute(declared, "obsoletes"))) {
                        findings.error(
                                device.source().at(),
                                "the device of %s lacks the parameter '%s'"
                                        .formatted(device.node(), name),
                                "it is one of the required parameters of " + agent,
                                "add <param name=\"%s\" value=\"...\"/>; %s"
                                        .formatted(name, manual));
                    }
                });
    }

    /** A deprecated name is required only as an alternative to the name that obsoletes it. */
    private static boolean isRequired(XmlElement parameter) {
        return attribute(parameter, "required").equals("1")
                && !attribute(parameter, "deprecated").equals("1")
                && parameter.children().stream()
                        .allMatch(content -> attribute(content, "default").isEmpty());
    }

    private void checkActions(Fencing.Device device, Findings findings) {
        String agent = device.agent();
        String advice = "use an agent that controls the power, such as fence_ipmilan";
        for (String action : List.of("off", "monitor")) {
            if (!actions.containsKey(action)) {
                findings.error(
                        device.source().of("agent"),
                        "%s does not support the action %s".formatted(agent, action),
                        "SafeKit monitors the device, and a fenced node must stay off",
                        advice);
            }
        }
        // Agents that cut off a disk or a switch port must undo that on the node itself.
        XmlElement on = actions.get("on");
        boolean fabric = on != null && attribute(on, "automatic").equals("1");
        if (fabric || PRETENDING.contains(agent)) {
            findings.warning(
                    device.source().of("agent"),
                    "%s does not power off %s".formatted(agent, device.node()),
                    "a node that keeps running can cause a split brain",
                    advice);
        }
    }
}
