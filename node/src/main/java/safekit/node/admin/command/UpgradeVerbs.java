package safekit.node.admin.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import safekit.api.CommandFailed;
import safekit.core.message.CommandText;
import safekit.core.status.Condition;
import safekit.core.status.Member;
import safekit.core.upgrade.NodeReport;
import safekit.node.admin.table.LocalModules;
import safekit.node.home.Home;
import safekit.node.home.ProductVersion;
import safekit.node.local.Answer;
import safekit.node.systemd.ServiceManager;

/**
 * This node's part of {@code safekit upgrade}, which the program {@code safekit} directs: {@code
 * upgrade node} tells versions and modules, {@code upgrade restart} restarts safeadmin, which then
 * is the version that is installed.
 */
public final class UpgradeVerbs {
    private final Home home;
    private final OwnModules modules;
    private final Predicate<String> starts;

    /** Asks the modules of this node how they are at this moment. */
    interface OwnModules {
        List<Member.ConfiguredModule> now() throws IOException;
    }

    /**
     * @param local knows the modules of this node
     * @param starts whether a module has yet to be started by safeadmin
     */
    public UpgradeVerbs(Home home, LocalModules local, Predicate<String> starts) {
        this.home = home;
        this.modules = local::now;
        this.starts = starts;
    }

    public void register(Commands commands) {
        commands.look("upgrade node", (_, answer) -> report().print().forEach(answer::line));
        commands.modify("upgrade restart", this::restart);
    }

    private NodeReport report() throws IOException {
        var known = new ArrayList<NodeReport.Module>();
        for (Member.ConfiguredModule each : modules.now()) {
            Condition condition = each.condition();
            if (condition != null) {
                boolean yet = starts.test(each.module());
                known.add(new NodeReport.Module(each.module(), each.mode(), condition, yet));
            }
        }
        return new NodeReport("", "", ProductVersion.running(), installed(), known);
    }

    /** The version of the files in SAFE. safeadmin runs on a copy of those that it began with. */
    private String installed() throws IOException {
        try (var jar = new JarFile(home.safe().resolve("private/lib/safekit-node.jar").toFile())) {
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
     * made: a node that serves now must not restart.
     */
    private void restart(Invocation call, Answer answer) throws IOException, CommandFailed {
        String now = NodeReport.states(report().modules());
        if (!now.equals(call.text("states"))) {
            throw new CommandFailed(
                    "safeadmin does not restart, because modules have changed meanwhile: now %s"
                            .formatted(now));
        }
        if (!ServiceManager.ofThisProcess().isThere()) {
            throw new CommandFailed(
                    "systemd did not start this safeadmin, so a person restarts it. On that node: kill %1$d && tail --pid=%1$d -f /dev/null && %2$s"
                            .formatted(
                                    ProcessHandle.current().pid(),
                                    CommandText.startSafeadmin(
                                            home.safe().toString(),
                                            path -> Files.exists(Path.of(path)))));
        }
        Process order =
                new ProcessBuilder("systemctl", "--no-block", "restart", "safeadmin.service")
                        .redirectErrorStream(true)
                        .start();
        try (var said = order.getInputStream()) {
            order.getOutputStream().close();
            String text = new String(said.readAllBytes(), StandardCharsets.UTF_8).strip();
            if (order.waitFor() != 0) {
                throw new CommandFailed("systemctl restart safeadmin: " + text);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("safeadmin ends", e);
        }
    }
}
