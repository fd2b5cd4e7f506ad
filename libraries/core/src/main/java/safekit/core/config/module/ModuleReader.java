package safekit.core.config.module;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Findings;
import safekit.core.config.Parsed;
import safekit.core.config.Spelling;
import safekit.core.config.module.address.VipReader;
import safekit.core.config.module.application.ScriptReader;
import safekit.core.config.module.checker.CheckerReader;
import safekit.core.config.module.network.NetworkReader;
import safekit.core.config.module.replication.RfsReader;
import safekit.core.config.module.service.DefaultPrim;
import safekit.core.config.module.service.Mode;
import safekit.core.config.module.service.Service;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.Source;
import safekit.core.config.xml.XmlElement;
import safekit.core.config.xml.XmlReader;

/**
 * Reads userconfig.xml and reports everything that is wrong in the file itself. {@link
 * ModuleValidation} also checks it against the cluster and the other modules.
 */
public final class ModuleReader {
    private static final List<String> ROOT = List.of("safe");

    private final Findings findings;
    private final @Nullable MacroExpansion expansion;
    private final List<Macro> macros = new ArrayList<>();

    private ModuleReader(Findings findings, @Nullable MacroExpansion expansion) {
        this.findings = findings;
        this.expansion = expansion;
    }

    /**
     * Reads a text that a user wrote, with the environment of {@code safekit config}. The file name
     * is only for messages.
     */
    public static Parsed<ModuleConfig> read(
            String file, String text, Map<String, String> environment) {
        Findings findings = new Findings(file);
        MacroExpansion expansion = new MacroExpansion(environment, findings);
        return new ModuleReader(findings, expansion).read(text);
    }

    /** Reads safeconf.xml, which {@link ModuleXml} has written. Its macros are replaced already. */
    public static Parsed<ModuleConfig> readActive(String file, String text) {
        return new ModuleReader(new Findings(file), null).read(text);
    }

    private Parsed<ModuleConfig> read(String text) {
        // With its defaults and expanded macros, safeconf.xml is longer than the user's file.
        List<XmlElement> roots =
                expansion == null
                        ? XmlReader.readAnyLength(text, findings)
                        : XmlReader.read(text, findings);
        XmlElement safe = roots.isEmpty() ? null : safe(roots);
        ModuleConfig config = safe == null ? null : module(safe);
        if (config != null) {
            StructureRules.check(config, findings);
        }
        return new Parsed<>(config, findings.inReadingOrder());
    }

    /**
     * Finds the element {@code <safe>}, and reports what stands outside of it. Macros that stand
     * before it, as in some existing files, are moved into it.
     */
    private @Nullable XmlElement safe(List<XmlElement> roots) {
        List<XmlElement> before = new ArrayList<>();
        XmlElement safe = null;
        for (XmlElement root : roots) {
            if (safe == null && root.name().equals("safe")) {
                safe = root;
            } else if (safe == null && root.name().equals("macro")) {
                before.add(root);
            } else {
                findings.error(
                        root.at(),
                        "<%s> is outside of <safe>".formatted(root.name()),
                        "the file holds one <safe>; only <macro> may precede it",
                        Spelling.hint(root.name(), ROOT));
            }
        }
        if (safe == null) {
            findings.error(
                    roots.getFirst().at(),
                    "the file has no <safe>",
                    "it holds the macros and the <service>",
                    "write <safe>...</safe>");
            return null;
        }
        before.addAll(safe.children());
        return safe.withChildren(before);
    }

    private @Nullable ModuleConfig module(XmlElement safe) {
        ElementReader reader = new ElementReader(safe, findings);
        reader.allowSchemaReference();
        List<XmlElement> definitions = reader.children("macro");
        XmlElement service = reader.child("service");
        reader.finish();
        definitions.forEach(each -> macro(each, service));
        if (service == null) {
            findings.error(
                    safe.at(),
                    "<safe> has no <service>",
                    "it defines the module",
                    "add <service mode=\"mirror\">...</service>");
            return null;
        }
        XmlElement expanded = expansion == null ? service : expansion.expand(service);
        return service(expanded, Source.of(safe));
    }

    private void macro(XmlElement element, @Nullable XmlElement service) {
        XmlElement expanded = expansion == null ? element : expansion.expand(element);
        ElementReader reader = new ElementReader(expanded, findings);
        Macro macro = reader.read(Macro.class);
        String name = macro.name();
        reader.finish();
        if (expansion != null && expansion.isDefined(name)) {
            findings.warning(
                    reader.placeOf("name"),
                    "the macro %s is defined twice".formatted(name),
                    "the last definition wins",
                    "remove one of them");
        }
        if (service != null && service.at().compareTo(element.at()) < 0) {
            findings.warning(
                    element.at(),
                    "the macro %s is defined after <service>".formatted(name),
                    "a macro is usually defined before its use; this one is expanded anyway",
                    "move it before <service>");
        }
        if (expansion != null) {
            expansion.define(name, macro.value());
        }
        macros.add(macro);
    }

    private ModuleConfig service(XmlElement element, Source source) {
        ElementReader reader = new ElementReader(element, findings);
        // The message about an unknown element lists the known ones in this order.
        List.of("farm", "heart", "rfs", "vip", "user", "vhost", "errd").forEach(reader::children);
        Service service = attributes(reader);
        ModuleConfig config =
                reader.as(ModuleConfig.class)
                        .set("macros", macros)
                        .set("service", service)
                        .set("checkers", CheckerReader.checkers(reader, service.mode()))
                        .set("source", source)
                        .child("heart", NetworkReader::heart)
                        .child("farm", NetworkReader::farm)
                        .child("vip", VipReader::vip)
                        .child("rfs", RfsReader::rfs)
                        .child("user", ScriptReader::user)
                        .child("errd", ScriptReader::errd)
                        .child("failover", FailoverReader::failover)
                        .child("drill", IsolatedDrillConfig::read)
                        .read();
        reader.finish();
        return config;
    }

    private static Service attributes(ElementReader reader) {
        var service = reader.as(Service.class);
        service.byDefault("mode", reader.hasChild("farm") ? Mode.FARM : Mode.MIRROR);
        service.parse("defaultprim", text -> new DefaultPrim(withoutHostname(text)));
        if (service.read().mode() != Mode.MIRROR) {
            service.set("failover", true).set("defaultprim", DefaultPrim.ALONE);
        }
        return service.read();
    }

    /**
     * Removes the word {@code hostname} before a name: some existing files have {@code hostname
     * node1} where {@code node1} is meant.
     */
    private static String withoutHostname(String value) {
        String[] words = value.split("\\s+", 2);
        return words.length == 2 && words[0].equals("hostname") ? words[1] : value;
    }
}
