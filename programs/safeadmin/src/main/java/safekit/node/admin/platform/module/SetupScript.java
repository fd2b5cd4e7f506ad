package safekit.node.admin.platform.module;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.init.TemplateDeclaration;
import safekit.core.config.module.ModuleConfig;
import safekit.linux.file.SpaceReserve;
import safekit.linux.process.Script;
import safekit.linux.process.ScriptEnd;
import safekit.linux.process.ScriptOutput;
import safekit.linux.process.ScriptRunner;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;

/** The short actions of the scripts of a template with a declaration (docs/manual/templates.md). */
public enum SetupScript {
    DISCOVER("setup", 60),
    CHECK("setup", 60),
    PLAN("import", 120),
    CREATE("setup", 600),
    CONNECT("setup", 60);

    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final long LONGEST_OUTPUT = 1 << 20;

    private final String scriptName;
    private final Duration timeout;

    SetupScript(String scriptName, int seconds) {
        this.scriptName = scriptName;
        timeout = Duration.ofSeconds(seconds);
    }

    /** What this node lacks to run a configured module's application; empty if nothing. */
    public static String unmet(ModuleHome module, ModuleConfig config) throws IOException {
        try {
            CHECK.run(module.home(), module.active(), Scripts.environment(module, config.user()));
            return "";
        } catch (CommandFailed unmet) {
            return unmet.problem().cause();
        }
    }

    /** Returns the output, which is empty if the module in this directory has no such script. */
    public String run(Home home, Path module, Map<String, String> values)
            throws IOException, CommandFailed {
        Path bin = module.resolve("bin");
        Path script = Scripts.find(bin, scriptName);
        if (script == null || Files.notExists(module.resolve(TemplateDeclaration.FILE))) {
            return "";
        }
        var environment = new TreeMap<>(values);
        environment.put("SAFE", home.safe().toString());
        environment.put("SAFEBIN", home.bin().toString());
        String action = name().toLowerCase(Locale.ROOT);
        Path file =
                SpaceReserve.create(
                        home.var(), () -> Files.createTempFile(home.var(), "setup", ".out"));
        try {
            var output = new ScriptOutput.ToFile(file, LONGEST_OUTPUT);
            var end = new CompletableFuture<ScriptEnd>();
            var call =
                    new Script(script, List.of(action), environment, bin, output, timeout, GRACE);
            ScriptRunner.start(call, _ -> {}, end::complete);
            ScriptEnd how = end.join();
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
            if (how.equals(new ScriptEnd.Exited(0))) {
                return text;
            }
            throw new CommandFailed(
                            Code.FAILED,
                            "the template's script %s %s failed".formatted(scriptName, action))
                    .because(reason(how, text));
        } finally {
            Files.delete(file);
        }
    }

    private String reason(ScriptEnd end, String output) {
        return switch (end) {
            case ScriptEnd.Exited(int code) ->
                    output.isEmpty() ? scriptName + " ended with " + code : output;
            case ScriptEnd.NotStarted(String reason) -> reason;
            case ScriptEnd.TimedOut _, ScriptEnd.Killed _ ->
                    scriptName + " did not end within " + timeout.toSeconds() + " s";
        };
    }
}
