package safekit.node.admin.config.archive;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.Finding;
import safekit.core.config.Parsed;
import safekit.core.config.init.TemplateDeclaration;
import safekit.core.config.init.TemplateDeclaration.ImportKind;
import safekit.core.config.init.TemplateParameter;
import safekit.core.config.module.application.ApplicationKind.Hook;
import safekit.core.config.xml.XmlBytes;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.module.SetupScript;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;

/** A {@code .safe} file from which {@code init} creates a module. */
public record Template(Path archive, String userconfig, TemplateDeclaration declaration) {
    public static Template read(Path archive) throws IOException, CommandFailed {
        byte[] userconfig = ModuleArchive.userconfig(archive);
        String xml = usable(XmlBytes.decode(archive + ": conf/userconfig.xml", userconfig));
        byte[] declared = ModuleArchive.file(archive, Path.of(TemplateDeclaration.FILE));
        if (declared == null) {
            return new Template(archive, xml, TemplateDeclaration.implicit(xml));
        }
        String file = archive + ": " + TemplateDeclaration.FILE;
        return new Template(archive, xml, parse(file, declared));
    }

    /** The parameters that the files of an installed module declare. */
    public static List<TemplateParameter> parametersIn(Path module)
            throws IOException, CommandFailed {
        Path file = module.resolve(TemplateDeclaration.FILE);
        return Files.exists(file)
                ? parse(file.toString(), Files.readAllBytes(file)).parameters()
                : List.of();
    }

    private static TemplateDeclaration parse(String file, byte[] content) throws CommandFailed {
        return usable(TemplateDeclaration.read(file, usable(XmlBytes.decode(file, content))));
    }

    private static <T> T usable(Parsed<T> parsed) throws CommandFailed {
        for (Finding finding : parsed.findings()) {
            if (finding.isError()) {
                throw new CommandFailed(Code.INVALID_CONFIGURATION, finding.text());
            }
        }
        return parsed.usable();
    }

    /** Whether it copies a running source into the module before the first start. */
    public boolean imports() throws IOException, CommandFailed {
        return !declaration.isImplicit()
                && TemplateDeclaration.kindOf(userconfig).calls(Hook.IMPORT)
                && (declaration.importKind() != null
                        || ModuleArchive.file(archive, Path.of("bin/import")) != null);
    }

    /** Whether the files of an installed module name one of SafeKit's imports, or have a script. */
    public static boolean importsIn(Path module) throws IOException {
        return Scripts.find(module.resolve("bin"), Hook.IMPORT.script()) != null
                || importKindIn(module) != null;
    }

    /** The import of SafeKit's own that those files name. A damaged declaration names none. */
    public static @Nullable ImportKind importKindIn(Path module) throws IOException {
        Path file = module.resolve(TemplateDeclaration.FILE);
        String xml =
                Files.exists(file) ? XmlBytes.decode("", Files.readAllBytes(file)).value() : null;
        TemplateDeclaration declared =
                xml == null ? null : TemplateDeclaration.read("", xml).value();
        return declared == null ? null : declared.importKind();
    }

    /** Runs its {@link SetupScript} from a temporary copy, and returns the output. */
    public String run(Home home, SetupScript action, Map<String, String> values)
            throws IOException, CommandFailed {
        if (declaration.isImplicit()) {
            return "";
        }
        // Not in /tmp or SAFEVAR, which are often mounted with noexec.
        Path scratch = Files.createTempDirectory(home.safe().resolve("private"), ".template");
        try {
            Path copy = scratch.resolve("module");
            var _ = ModuleArchive.unpack(archive, copy);
            return action.run(home, copy, values);
        } finally {
            FileTree.delete(scratch);
        }
    }

    /** Whether the scripts run a template's server or agents, and then any further services. */
    public static boolean hasOwnServer(ModuleHome module) throws IOException, CommandFailed {
        // A template that asks for the services uses its agents only for the address.
        if (parametersIn(module.current()).stream()
                .anyMatch(each -> each.name().equals(TemplateParameter.SERVICES))) {
            return false;
        }

        for (String action : List.of("start", "stop")) {
            Path script = module.userBin().resolve(action + "_prim");
            if (!Files.exists(module.userBin().resolve(action + "-services"))
                    || !Files.exists(script)
                    || !Files.readString(script, StandardCharsets.ISO_8859_1)
                            .matches("(?s).*" + action + "[-_]services.*")) {
                return false;
            }
        }
        return true;
    }
}
