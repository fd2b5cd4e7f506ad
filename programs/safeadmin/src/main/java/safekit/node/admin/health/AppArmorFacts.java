package safekit.node.admin.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.AppArmorDenials;
import safekit.core.diagnostics.health.Fact;
import safekit.node.errd.Systemctl;

/** Reads the recent AppArmor denials from the journal. */
final class AppArmorFacts {
    private static final List<String> JOURNAL =
            List.of("journalctl", "--quiet", "--boot", "--lines=2000", "--output=cat");

    private AppArmorFacts() {}

    static List<Fact> of(ModuleConfig config) throws IOException {
        if (!Files.isDirectory(Path.of("/sys/kernel/security/apparmor"))
                || !Systemctl.SYSTEM.isBooted()) {
            return List.of();
        }
        return AppArmorDenials.risks(
                SystemQuery.output(1, JOURNAL, List.of("_TRANSPORT=kernel", "_TRANSPORT=audit")),
                config.directories().stream().map(ReplicatedDirectory::directory).toList());
    }
}
