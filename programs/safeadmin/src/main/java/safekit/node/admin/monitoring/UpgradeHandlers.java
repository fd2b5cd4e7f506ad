package safekit.node.admin.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.catalog.UpgradeOperations;
import safekit.api.monitoring.UpgradeStatus;
import safekit.api.monitoring.VersionReport;
import safekit.core.config.upgrade.NodeReport;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.status.Condition;
import safekit.core.diagnostics.status.Member;
import safekit.linux.concurrent.Deadline;
import safekit.linux.process.Program;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.table.LocalModules;
import safekit.node.cluster.OwnNode;
import safekit.node.home.ProductVersion;
import safekit.node.systemd.ServiceManager;

/**
 * Reports versions, and does this node's part of {@code safekit upgrade}, which the command line
 * directs. After its restart, safeadmin runs the installed version.
 */
record UpgradeHandlers(DaemonContext context, BootStarts boots, LocalModules local) {
    private static final String LICENSE = "Apache License 2.0";
    private static final String PRETTY_NAME = "PRETTY_NAME=";

    void register(Handlers handlers) {
        handlers.add(UpgradeOperations.UPGRADE_NODE, _ -> new UpgradeStatus(report()));
        handlers.addAction(UpgradeOperations.UPGRADE_RESTART, this::restart);
        handlers.add(MonitoringOperations.LEVEL, this::level);
    }

    private NodeReport report() throws IOException {
        var known = new ArrayList<NodeReport.Module>();
        for (Member.ConfiguredModule each : local.current()) {
            Condition condition = each.condition();
            if (condition != null) {
                boolean pending = boots.awaits(each.module());
                known.add(new NodeReport.Module(each.module(), each.mode(), condition, pending));
            }
        }
        return new NodeReport("", "", ProductVersion.running(), installed(), known);
    }

    /** The version of the files in SAFE. safeadmin runs on a copy of those that it began with. */
    private String installed() throws IOException {
        Path file = context.home().safe().resolve("private/lib/safekit-node.jar");
        try (var jar = new JarFile(file.toFile())) {
            Manifest manifest = jar.getManifest();
            String version =
                    manifest == null
                            ? null
                            : manifest.getMainAttributes()
                                    .getValue(Attributes.Name.IMPLEMENTATION_VERSION);
            return version == null ? ProductVersion.running() : version;
        }
    }

    /**
     * Lets systemd restart safeadmin, unless a module has changed its state since the plan was
     * made: a node that has become primary must not restart.
     */
    private void restart(Call call) throws IOException, CommandFailed {
        String now = NodeReport.states(report().modules());
        if (!now.equals(call.text(UpgradeOperations.STATES))) {
            throw new CommandFailed(
                            Code.OUTDATED,
                            "safeadmin does not restart, because modules have changed meanwhile")
                    .because("now " + now);
        }
        if (!ServiceManager.ofThisProcess().isThere()) {
            String start =
                    CommandText.startSafeadmin(
                            context.home().safe().toString(), path -> Files.exists(Path.of(path)));
            throw new CommandFailed(
                            Code.UNSUPPORTED,
                            "systemd did not start this safeadmin, so restart it manually")
                    .advise(
                            "On that node: %s",
                            "kill %1$d && tail --pid=%1$d -f /dev/null && %2$s"
                                    .formatted(ProcessHandle.current().pid(), start));
        }
        Program restart = Program.of("systemctl", "--no-block", "restart", "safeadmin.service");
        Program.Result result = restart.mergeErrors().run(Deadline.UNLIMITED);
        if (!result.succeeded()) {
            throw new CommandFailed(Code.FAILED, "systemctl restart safeadmin")
                    .because(result.output().strip());
        }
    }

    /** Shows the versions of the operating system, of SafeKit and of a module. */
    private VersionReport level(Call call) throws IOException, CommandFailed {
        byte[] scriptOutput =
                call.has(Common.MODULE)
                        ? CapturedScript.run(
                                context.modules(), context.installed(call), "level", call)
                        : null;
        return new VersionReport(
                OwnNode.hostName(),
                operatingSystem(),
                ProductVersion.running(),
                LICENSE,
                scriptOutput);
    }

    private static String operatingSystem() throws IOException {
        String kernel = System.getProperty("os.name") + " " + System.getProperty("os.version");
        Path release = Path.of("/etc/os-release");
        if (Files.exists(release)) {
            for (String line : Files.readAllLines(release)) {
                if (line.startsWith(PRETTY_NAME)) {
                    String name = line.substring(PRETTY_NAME.length()).replace("\"", "");
                    return "%s (%s)".formatted(name, kernel);
                }
            }
        }
        return kernel;
    }
}
