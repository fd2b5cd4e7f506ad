package safekit.node.admin.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.ha.release.ReleaseChoice;
import safekit.linux.concurrent.Deadline;
import safekit.linux.process.Program;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.cluster.Cluster;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.script.Scripts;

/** Runs SAFEBIN/release, which hands a module's application over to systemd, or blocks it. */
record ReleaseScript(ModuleHome module, ModuleConfig config) {
    private static final Path UNITS = Path.of("/etc/systemd/system");
    private static final Duration RECLAIM_TIMEOUT = Duration.ofSeconds(15);
    private static final int STILL_RUNNING = 75;
    private static final System.Logger LOG = System.getLogger(ReleaseScript.class.getName());

    /**
     * Returns the steps, one on each line. There is no time limit, because an image can be large.
     *
     * @param action plan or apply
     */
    String run(
            String action,
            ReleaseChoice.Accepted choice,
            Cluster cluster,
            boolean keepSettings,
            Reporter reporter)
            throws IOException, CommandFailed {
        String node = cluster.ownNode();
        var own = cluster.config().commandLan().node(node);
        Program script =
                script(action, choice.part(node).name().toLowerCase(Locale.ROOT))
                        .environment(
                                Map.of(
                                        "RELEASE_TARGET",
                                                Objects.requireNonNullElse(choice.target(), ""),
                                        "RELEASE_NODE_ADDRESS",
                                                own == null ? node : own.address().host(),
                                        "RELEASE_KEEP_SETTINGS", keepSettings ? "yes" : ""));
        return output(script.run(Deadline.UNLIMITED, () -> !reporter.isCancelled()));
    }

    /** Before a module starts: a block from an earlier release would make its failover fail. */
    void reclaim() throws IOException, CommandFailed {
        boolean found = !OptionalFiles.list(UNITS, "*-standalone.service").isEmpty();
        for (Path dropIns : OptionalFiles.list(UNITS, "*.d")) {
            found |= !OptionalFiles.list(dropIns, "safekit-released-*.conf").isEmpty();
        }
        if (found) {
            Program.Result result = script("apply", "reclaim").run(RECLAIM_TIMEOUT);
            if (result.code() == STILL_RUNNING) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "the module %s cannot start".formatted(module.name()))
                        .because(result.output().strip());
            }
            // What was found may belong to another application, so the start goes on.
            if (!result.succeeded()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "cannot unblock the systemd units of {0}: {1}",
                        module.name(),
                        result.output());
            }
        }
    }

    private Program script(String action, String part) {
        Map<String, String> variables = Scripts.resolvedEnvironment(module, config.user(), _ -> {});
        // Without <user>, a module's scripts are not in use.
        boolean hasScripts = config.user() != null && Files.isDirectory(module.userBin());
        return Program.of(module.home().bin().resolve("release").toString(), action, part)
                .directory(hasScripts ? module.userBin() : module.active())
                .environment(variables)
                .environment(
                        Map.of(
                                "RELEASE_VARIABLES", String.join(" ", variables.keySet()),
                                "RELEASE_DIRECTORIES",
                                        lines(config.directories(), ReplicatedDirectory::directory),
                                "RELEASE_IMAGES",
                                        lines(config.images(), ReplicatedDirectory::directory),
                                "RELEASE_ADDRESSES",
                                        lines(
                                                config.virtualAddresses(),
                                                each -> each.address().host())))
                .withoutOomProtection()
                .mergeErrors();
    }

    private static <T> String lines(List<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining("\n"));
    }

    private static String output(Program.Result result) throws IOException, CommandFailed {
        if (!result.succeeded()) {
            throw new CommandFailed(
                    Code.FAILED,
                    result.killed()
                            ? "the script SAFEBIN/release was ended"
                            : result.output().strip());
        }
        return result.output();
    }
}
