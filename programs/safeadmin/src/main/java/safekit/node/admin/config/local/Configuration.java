package safekit.node.admin.config.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.config.ConfigInfo;
import safekit.core.config.Finding;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.ModuleXml;
import safekit.core.config.module.UndefinedVariables;
import safekit.core.config.xml.XmlBytes;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.node.admin.platform.module.ActiveTree;
import safekit.node.admin.platform.module.CommandScript;
import safekit.node.admin.platform.module.ConfigSignature;
import safekit.node.admin.platform.module.EditableFiles;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.SecretVariables;
import safekit.node.admin.platform.module.Wrappers;
import safekit.node.cluster.Cluster;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.script.RestartSurvey;

/**
 * Implements {@code config}, {@code confcheck}, {@code confinfo} and {@code deconfig}. The caller
 * serializes them, and ensures that the module is stopped or can apply the change.
 */
public record Configuration(Modules modules) {
    /** A module that is running while {@code config} replaces its active configuration. */
    public interface User {
        /** Fails with all reasons if the module cannot apply it. Nothing has changed yet. */
        void admit(ModuleHome module, ModuleConfig next) throws IOException, CommandFailed;

        /** Applies the new active configuration. A failure rolls back to the previous one. */
        void reconfigure() throws IOException, CommandFailed;
    }

    /** The last check of a valid configuration before it becomes active. */
    public interface Review {
        void check(ModuleConfig next) throws IOException, CommandFailed;
    }

    /**
     * Activates the edited configuration. After an error the previous one stays.
     *
     * @param environment the caller's, for macros
     * @param running null if the module is stopped
     */
    public void config(
            String name,
            Cluster cluster,
            Map<String, String> environment,
            @Nullable User running,
            Review review,
            Reporter reporter)
            throws IOException, CommandFailed {
        ModuleHome module = modules.required(name);
        ModuleConfig before = readable(module, environment);
        script(module, module.current().resolve("bin"), "config", before, reporter);
        ModuleConfig config = checked(module, cluster, environment, reporter);
        if (running != null) {
            running.admit(module, config);
        }
        review.check(config);
        SecretVariables.protect(module, config);
        ModuleConfig former = modules.readable(name);
        boolean isImmediate = former != null && RestartSurvey.selectsServices(module, former);
        ActiveTree tree = new ActiveTree(module);
        Path draft = tree.draft();
        FileTree.copy(module.current().resolve("conf"), draft.resolve("conf"));
        FileTree.copy(module.current().resolve("bin"), draft.resolve("bin"));
        VirtualHosts.write(modules.home(), module, config, draft.resolve("bin"));
        Wrappers.write(module, config, draft.resolve("bin"), reporter::warn);
        DurableFile.write(draft.resolve("conf/safeconf.xml"), ModuleXml.print(config));
        // The values in userconfig.xml can be passwords.
        FileTree.copyAccess(module.userconfig(), draft.resolve("conf/safeconf.xml"));
        FileTree.copyAccess(module.current(), draft);
        Files.createDirectories(module.userVar());
        tree.swap();
        boolean taken = false;
        try {
            script(module, module.userBin(), "postconfig", config, reporter);
            if (running != null) {
                running.reconfigure();
            }
            taken = true;
        } finally {
            if (taken) {
                tree.commit();
            } else {
                tree.swapBack();
            }
            if (running == null) {
                tree.forget();
            }
        }
        if (running != null && !isImmediate) {
            changedServices(name, former, config).forEach(reporter::step);
        }
    }

    /** Checks the configuration that administrators edit and returns it. Changes nothing. */
    public ModuleConfig confcheck(
            String name, Cluster cluster, Map<String, String> environment, Reporter reporter)
            throws IOException, CommandFailed {
        ModuleHome module = modules.required(name);
        ModuleConfig config = checked(module, cluster, environment, reporter);
        script(module, module.current().resolve("bin"), "confcheck", config, reporter);
        return config;
    }

    /** The signatures of the active and the edited configuration. */
    public ConfigInfo confinfo(String name) throws IOException, CommandFailed {
        ModuleHome module = modules.required(name);
        ConfigInfo.Version active = null;
        if (modules.isConfigured(name)) {
            String signature = ConfigSignature.of(module.active()).hex();
            active =
                    new ConfigInfo.Version(
                            signature, Modules.configuredAt(module), hasKey(module.active()));
        }
        ConfigSignature current = ConfigSignature.of(module.current());
        return new ConfigInfo(
                active,
                new ConfigInfo.Version(current.hex(), current.date(), hasKey(module.current())));
    }

    private static boolean hasKey(Path tree) {
        return Files.exists(tree.resolve(Modules.KEY_FILE));
    }

    /** The SHA-256 of the module's key in its edited or active files; empty if it has none. */
    public static String keySignature(Path tree) throws IOException {
        return hasKey(tree)
                ? EditableFiles.signature(Files.readAllBytes(tree.resolve(Modules.KEY_FILE)))
                : "";
    }

    /** The rule for {@code %NAME%} in a web request, which has no environment. */
    public static UndefinedVariables undefinedVariables(ModuleHome module) throws IOException {
        return new UndefinedVariables(Objects.requireNonNullElse(xmlText(module.safeconf()), ""));
    }

    /** Removes the active configuration. The logs stay, and what the user wrote. */
    public void deconfig(String name, Reporter reporter) throws IOException, CommandFailed {
        ModuleHome module = modules.required(name);
        ModuleConfig config = modules.readable(name);
        int code =
                CommandScript.run(
                        module, module.userBin(), "deconfig", config, List.of(), reporter);
        if (code != 0) {
            reporter.warn("the script deconfig ended with " + code);
        }
        FileTree.delete(module.active());
        new ActiveTree(module).forget();
        disabledServices(config).forEach(reporter::step);
    }

    /** Undoes what was interrupted when safeadmin died. */
    public void recover() throws IOException {
        for (String name : modules.installed().keySet()) {
            new ActiveTree(modules.home(name)).recover();
        }
    }

    private ModuleConfig checked(
            ModuleHome module, Cluster cluster, Map<String, String> environment, Reporter reporter)
            throws IOException, CommandFailed {
        CheckedConfiguration candidate =
                CheckedConfiguration.read(modules, module, cluster, environment);
        for (Finding finding : candidate.findings()) {
            reporter.warn(finding.isError() ? errorLines(finding) : finding.text());
        }
        ModuleConfig config = candidate.usable();
        if (config == null) {
            throw new CommandFailed(
                    Problem.Code.INVALID_CONFIGURATION,
                    "the configuration of " + module.name() + " is not valid");
        }
        return config;
    }

    /** The short line that scripts of users may look for, then where and how to correct it. */
    private static String errorLines(Finding finding) {
        return finding.errorText() + "\n" + finding.text().indent(4).stripTrailing();
    }

    /** The edited configuration, even if it is invalid; null if it cannot be parsed. */
    public static @Nullable ModuleConfig readable(
            ModuleHome module, Map<String, String> environment) throws IOException {
        Path file = module.userconfig();
        String text = xmlText(file);
        return text == null ? null : ModuleReader.read(file.toString(), text, environment).value();
    }

    /** Null if the file is missing or cannot be decoded, which its check reports. */
    public static @Nullable String xmlText(Path file) throws IOException {
        return Files.exists(file)
                ? XmlBytes.decode(file.toString(), Files.readAllBytes(file)).value()
                : null;
    }

    private static void script(
            ModuleHome module,
            Path directory,
            String name,
            @Nullable ModuleConfig config,
            Reporter reporter)
            throws IOException, CommandFailed {
        int code = CommandScript.run(module, directory, name, config, List.of(), reporter);
        if (code != 0) {
            throw new CommandFailed(
                    Problem.Code.FAILED, "the script %s ended with %d".formatted(name, code));
        }
    }

    /** Says when a change of SERVICES takes effect in a running module. */
    private static List<String> changedServices(
            String module, @Nullable ModuleConfig before, ModuleConfig after) {
        List<String> former = ModuleServices.managed(before == null ? null : before.user());
        List<String> next = ModuleServices.managed(after.user());
        List<String> added = next.stream().filter(each -> !former.contains(each)).toList();
        List<String> removed = former.stream().filter(each -> !next.contains(each)).toList();
        var lines = new ArrayList<String>();
        if (!added.isEmpty()) {
            lines.add(
                    "Added to SERVICES: %s. Starts with the next start of the application."
                            .formatted(String.join(", ", added)));
        }
        if (!removed.isEmpty()) {
            lines.add(
                    ("Removed from SERVICES: %s. Runs until the next stop of the application, and"
                                    + " stays disabled in systemd.")
                            .formatted(String.join(", ", removed)));
        }
        if (!lines.isEmpty()) {
            lines.add(
                    "To apply this now, where the application runs: safekit restart -m " + module);
        }
        return lines;
    }

    /** Says that nothing starts the services of a module whose configuration is removed. */
    private static List<String> disabledServices(@Nullable ModuleConfig config) {
        if (config == null || !Systemctl.SYSTEM.isBooted()) {
            return List.of();
        }
        var disabled = new ArrayList<String>();
        try {
            for (String name : ModuleServices.managed(config.user())) {
                ResolvedService service = ResolvedService.of(Systemctl.SYSTEM, name);
                if (service.units().stream()
                        .anyMatch(unit -> unit.unitFileState().equals("disabled"))) {
                    String real = service.realName();
                    disabled.add(real.matches("[\\w:.@-]+") ? real : Wrappers.quoted(real));
                }
            }
        } catch (IOException failure) {
            return List.of("The module's services may stay disabled: " + failure.getMessage());
        }
        return disabled.isEmpty()
                ? List.of()
                : List.of(
                        "The module's services stay disabled. To run them without SafeKit (on one"
                                + " server only, if their data was replicated):",
                        "    systemctl enable --now " + String.join(" ", disabled));
    }
}
