package safekit.node.admin.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.health.Fact;
import safekit.core.health.SelinuxChecks;
import safekit.core.health.SelinuxDenial;
import safekit.node.errd.ModuleServices;

/** Reads the recent SELinux denials from the end of auditd's log. */
final class SelinuxFacts {
    private static final Duration MAX_AGE = Duration.ofDays(1);
    private static final List<String> TAIL = List.of("tail", "--bytes=1M");
    private static final List<String> LABEL = List.of("stat", "--dereference", "--printf=%C");

    private SelinuxFacts() {}

    static boolean areAvailable() {
        return Files.exists(Path.of("/sys/fs/selinux/enforce"))
                && Files.exists(Path.of(SelinuxChecks.AUDIT_LOG));
    }

    static List<Fact> of(String module, List<String> nodes, ModuleConfig config)
            throws IOException {
        List<SelinuxDenial> denials =
                SelinuxDenial.parse(
                        Program.output(0, TAIL, List.of(SelinuxChecks.AUDIT_LOG)),
                        Instant.now().minus(MAX_AGE).getEpochSecond());
        var types = new TreeMap<String, String>();
        for (ReplicatedDirectory each : config.directories()) {
            String[] label = Program.output(1, LABEL, List.of(each.directory())).split(":", 4);
            if (label.length > 2) {
                types.put(each.directory(), label[2]);
            }
        }
        return new SelinuxChecks(module, nodes, ModuleServices.managed(config.user()), types)
                .risks(denials);
    }
}
