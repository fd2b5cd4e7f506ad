package safekit.node.admin.backup;

import java.io.IOException;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.replication.backup.BackupProgress;
import safekit.node.admin.restore.Mirrors;
import safekit.node.admin.restore.PromotedCopies;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;

/**
 * The module whose backups a command means, as this node has it.
 *
 * @param home on a promoted replica, that of the module which runs in its place
 */
record LocalModule(String name, ModuleHome home) {
    static LocalModule of(String name, Mirrors mirrors, PromotedCopies promoted)
            throws IOException, CommandFailed {
        ModuleHome site = promoted.siteOf(name);
        return new LocalModule(name, site == null ? mirrors.home(name) : site);
    }

    boolean isPromoted() {
        return !home.name().equals(name);
    }

    Restic restic(BackupStore.Settings settings, BackupProgress progress, Reporter reporter)
            throws IOException, CommandFailed {
        if (settings.password().isEmpty()) {

            throw new CommandFailed(
                            Code.CONFLICT,
                            "this node has no credentials for " + settings.plan().repository())
                    .because("a restricted node does not get them")
                    .advise("enter them with %s", settings.command(name));
        }
        return new Restic(name, home, settings, progress, reporter);
    }
}
