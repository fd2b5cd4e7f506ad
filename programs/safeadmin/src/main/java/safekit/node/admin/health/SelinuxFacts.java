package safekit.node.admin.health;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.Fact;
import safekit.core.diagnostics.health.SelinuxChecks;
import safekit.core.diagnostics.health.SelinuxDenial;
import safekit.node.cluster.Cluster;
import safekit.node.errd.ModuleServices;
import safekit.node.home.ModuleHome;

/** Reads the recent SELinux denials from the end of auditd's log. */
final class SelinuxFacts {
    private static final Duration MAX_AGE = Duration.ofDays(1);
    private static final int TAIL_BYTES = 1 << 20;
    private static final List<String> LABELS =
            List.of("stat", "--dereference", "--printf=%C %n\\0");

    private SelinuxFacts() {}

    static boolean areAvailable() {
        return Files.exists(Path.of("/sys/fs/selinux/enforce"))
                && Files.exists(Path.of(SelinuxChecks.AUDIT_LOG));
    }

    static List<Fact> of(Cluster cluster, ModuleHome module, ModuleConfig config)
            throws IOException {
        List<String> nodes = HealthChecker.nodesOf(cluster, module, config);
        List<SelinuxDenial> denials =
                SelinuxDenial.parse(endOfAuditLog(), Instant.now().minus(MAX_AGE).getEpochSecond());
        var types = new TreeMap<String, String>();
        List<String> directories =
                config.directories().stream().map(ReplicatedDirectory::directory).toList();
        if (!directories.isEmpty() && denials.stream().anyMatch(SelinuxDenial::onFuse)) {
            Pattern.compile("\\w+:\\w+:(\\w+)\\S* ([^\0]+)")
                    .matcher(SystemQuery.output(1, LABELS, directories))
                    .results()
                    .forEach(found -> types.put(found.group(2), found.group(1)));
        }
        return new SelinuxChecks(module.name(), nodes, ModuleServices.managed(config.user()), types)
                .risks(denials);
    }

    private static String endOfAuditLog() throws IOException {
        try (var log = Files.newByteChannel(Path.of(SelinuxChecks.AUDIT_LOG))) {
            log.position(Math.max(0, log.size() - TAIL_BYTES));
            return new String(
                    Channels.newInputStream(log).readNBytes(TAIL_BYTES), StandardCharsets.UTF_8);
        }
    }
}
