package safekit.node.admin.platform.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import safekit.core.config.init.ServiceAdvice;
import safekit.core.config.init.ServiceDescription;
import safekit.linux.process.Program;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;

/** Runs SAFEBIN/service-template: the scripts of a template for one of a module's services. */
public record ServiceTemplate(Home home, String name, String service) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    public static Optional<ServiceTemplate> of(Home home, String service) {
        return ServiceAdvice.part(service).map(name -> new ServiceTemplate(home, name, service));
    }

    /**
     * Its directories have their real paths. They are empty values if they do not exist, or if an
     * account's link leads to one that is not its own.
     */
    public ServiceDescription describe() throws IOException {
        return description("describe");
    }

    /** The part of the description that changes when the service gets a user, if there is one. */
    public Optional<ServiceDescription> describeUsers() throws IOException {
        return has("users") ? Optional.of(description("users")) : Optional.empty();
    }

    private ServiceDescription description(String action) throws IOException {
        var lines = new ArrayList<String>();
        for (String line : run(script(action))) {
            String[] pair = line.split("=", 2);
            if (line.matches("(DATA|CONFIGURATION)=.*")) {
                lines.addAll(directory(pair[0], pair[1]));
            } else {
                lines.add(line);
            }
        }
        return new ServiceDescription(service, name, lines);
    }

    private static List<String> directory(String key, String path) throws IOException {
        if (!path.startsWith("/") || !Files.isDirectory(Path.of(path))) {
            return List.of(key + "=");
        }
        PathAccount.Target target = PathAccount.resolve(Path.of(path));
        if (target.isTrusted()) {
            return List.of(key + "=" + target.path());
        }
        String note =
                "NOTE=Warning: %s is not proposed, because another account than root has linked %s to it, and does not own it. If it holds the application's data, add it yourself."
                        .formatted(target.path(), path);
        return List.of(key + "=", note.replaceAll("\\p{Cc}", "?"));
    }

    /** Makes the service's settings fit both nodes, and returns what it has changed. */
    public List<String> prepare(ModuleHome module) throws IOException {
        return run(script("prepare").environment(Scripts.environment(module, null)));
    }

    public boolean hasProbe() {
        return has("drill_probe");
    }

    private boolean has(String script) {
        return Files.exists(home.safe().resolve("private/services/" + name + "/bin/" + script));
    }

    /** Call this where the service is known to work. */
    public boolean probeFits() throws IOException {
        return script("baseline").run(TIMEOUT).succeeded();
    }

    public Program probe() {
        return script("drill_probe");
    }

    private Program script(String action) {
        return Program.of(home.bin().resolve("service-template").toString(), action, name, service);
    }

    private List<String> run(Program script) throws IOException {
        Program.Result result = script.run(TIMEOUT);
        if (!result.succeeded()) {
            throw new IOException(
                    service
                            + ": "
                            + (result.killed()
                                    ? "its template timed out"
                                    : result.errors().strip()));
        }
        return result.output().lines().toList();
    }
}
