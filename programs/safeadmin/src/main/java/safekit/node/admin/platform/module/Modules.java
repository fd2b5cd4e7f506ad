package safekit.node.admin.platform.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.config.Spelling;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.ApplicationKind.Hook;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.errd.ModuleServices;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;
import safekit.node.setup.ActiveConfig;

/**
 * Knows which modules are installed on this node. A module is installed when {@code
 * SAFE/modules/AM} exists; its id is in {@code SAFEUSERVAR/id}. Each call reads the disk.
 */
public record Modules(Home home) {
    /** A directory in SAFE/modules that is no module. */
    public static final String LAST_CONFIGURATIONS = "lastconfig";

    /** The module's own key, relative to its edited or active files. */
    public static final String KEY_FILE = "conf/modulekey.dat";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private static final System.Logger LOG = System.getLogger(Modules.class.getName());

    /** The names and ids of the installed modules, sorted by name. */
    public Map<String, Integer> installed() throws IOException {
        Map<String, Integer> ids = new TreeMap<>();
        for (String name : names()) {
            ids.put(name, id(home.module(name)));
        }
        return ids;
    }

    /** The names of the installed modules, sorted. */
    public List<String> names() throws IOException {
        var names = new ArrayList<String>();
        for (Path directory : OptionalFiles.list(home.safe().resolve("modules"), "*")) {
            String name = directory.getFileName().toString();
            if (isName(name) && isInstalled(name)) {
                names.add(name);
            }
        }
        return names;
    }

    /** The names of the modules that have an active configuration, sorted. */
    public List<String> configured() throws IOException {
        return names().stream().filter(this::isConfigured).toList();
    }

    public boolean isConfigured(String name) {
        return Files.exists(home.module(name).safeconf());
    }

    /** The paths of a module, which need not be installed. */
    public ModuleHome home(String name) {
        return home.module(name);
    }

    /** The files of an installed module. Fails when no module has this name. */
    public ModuleHome required(String name) throws IOException, CommandFailed {
        ModuleHome module = home.module(valid(name));
        if (!Files.isDirectory(module.current()) || !Files.exists(idFile(module))) {
            throw notInstalled(name);
        }
        return module;
    }

    private CommandFailed notInstalled(String name) throws IOException {
        String message = "the module %s is not installed".formatted(name);
        if (Files.exists(home.arbiter().resolve(name))) {
            return new CommandFailed(Problem.Code.NOT_FOUND, message)
                    .because("this node only stores its arbiter lock")
                    .advise("run this command on a node of the mirror");
        }
        Collection<String> known = names();
        if (known.isEmpty()) {
            return new CommandFailed(Problem.Code.NOT_FOUND, message)
                    .advise("run %s", "safekit module install -m " + name);
        }
        String near = Spelling.hint(name, known);
        String hint = near.isEmpty() ? "installed: " + String.join(", ", known) : near;
        return new CommandFailed(Problem.Code.NOT_FOUND, message + "; " + hint);
    }

    /** The files of a configured module. Fails when it has no active configuration. */
    public ModuleHome requiredActive(String name) throws IOException, CommandFailed {
        ModuleHome module = required(name);
        if (!isConfigured(name)) {
            throw notConfigured(name).advise("run %s", "safekit config -m " + name);
        }
        return module;
    }

    /** The active configuration. Fails if there is none, or it cannot be used. */
    public ModuleConfig requiredConfig(String name) throws IOException, CommandFailed {
        if (!isConfigured(name)) {
            throw notConfigured(name);
        }
        return ActiveConfig.read(home.module(name));
    }

    private static CommandFailed notConfigured(String name) {
        return new CommandFailed(
                Problem.Code.CONFLICT, "the module %s is not configured".formatted(name));
    }

    public int id(ModuleHome module) throws IOException {
        String text = Files.readString(idFile(module)).trim();
        if (!text.matches("[0-9]{1,5}")) {
            throw new IOException(idFile(module) + " holds '" + text + "', expected a number");
        }
        return Integer.parseInt(text);
    }

    /** The active configuration; null when there is none. Fails when it cannot be used. */
    public @Nullable ModuleConfig active(String name) throws IOException {
        return isConfigured(name) ? ActiveConfig.read(home.module(name)) : null;
    }

    /**
     * The active configuration even if it is invalid, such as that of a newer version; null if it
     * is unreadable. For work that must go on: write protection, cleanup and checks of other
     * modules.
     */
    public @Nullable ModuleConfig readable(String name) {
        try {
            return isConfigured(name) ? ActiveConfig.parse(home.module(name)).value() : null;
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "cannot read the active configuration of {0}: {1}",
                    name,
                    e.getMessage());
            return null;
        }
    }

    /** Whether the module has this script, and SafeKit calls it. */
    public boolean hasHook(String name, Hook hook) {
        // Few modules have the file, so the others need not be parsed.
        ModuleConfig config =
                Scripts.find(home(name).userBin(), hook.script()) == null ? null : readable(name);
        return config != null && config.kind().calls(hook);
    }

    /** When the module was last configured, in seconds since 1970. */
    public static long configuredAt(ModuleHome module) throws IOException {
        return Files.getLastModifiedTime(module.safeconf()).toMillis() / 1000;
    }

    public boolean isInstalled(String name) {
        return Files.exists(idFile(home.module(name)));
    }

    /** The id determines the ports, so the module must be stopped. */
    public void writeId(ModuleHome module, int id) throws IOException {
        DurableFile.write(idFile(module), id + "\n");
    }

    /** This name, if a module can have it. */
    public static String valid(String name) throws CommandFailed {
        if (!isName(name)) {
            throw CommandFailed.invalid(
                    "'%s' is not a module name, expected: letters, digits and . - _"
                            .formatted(name));
        }
        return name;
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches() && !name.equals(LAST_CONFIGURATIONS);
    }

    /** Where the next edited files are prepared. Deletes what a crash has left there. */
    public static Path newDraft(ModuleHome module) throws IOException {
        Path draft = module.current().resolveSibling("." + module.name() + ".new");
        FileTree.delete(draft);
        return draft;
    }

    private static Path idFile(ModuleHome module) {
        return module.userVar().resolve("id");
    }

    /** The name under which a module has this service, with or without its suffix. */
    public String requiredService(String module, String typed) throws IOException, CommandFailed {
        List<String> services = ModuleServices.started(requiredConfig(module).user());
        String name = typed.strip().replaceFirst("\\.service$", "");
        return services.stream()
                .filter(each -> each.equals(name) || each.equals(name + ".service"))
                .findFirst()
                .orElseThrow(() ->
                        new CommandFailed(
                                        Problem.Code.NOT_FOUND,
                                        "%s has no service '%s'".formatted(module, name))
                                .because(
                                        "it has "
                                                + (services.isEmpty()
                                                        ? "none"
                                                        : String.join(", ", services))));
    }
}
