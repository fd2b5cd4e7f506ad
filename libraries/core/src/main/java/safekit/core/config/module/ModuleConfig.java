package safekit.core.config.module;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.application.ApplicationKind;
import safekit.core.config.module.application.Errd;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.application.User;
import safekit.core.config.module.application.VirtualHost;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.network.Farm;
import safekit.core.config.module.network.Fencing;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.HeartbeatConfig;
import safekit.core.config.module.network.LanReference;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;
import safekit.core.config.module.replication.RfsReader;
import safekit.core.config.module.service.Mode;
import safekit.core.config.module.service.Service;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.Source;
import safekit.core.ha.script.Family;

/**
 * The content of userconfig.xml after the macros were replaced (docs/manual/userconfig.md). Parts
 * that the file does not have are null. The checkers of several {@code <check>} elements are in one
 * list. Immutable; two configurations are equal when they say the same, wherever it stands.
 */
public record ModuleConfig(
        List<Macro> macros,
        Service service,
        @Child(name = "heart", live = true) @Nullable Heart heart,
        @Child(name = "farm") @Nullable Farm farm,
        @Child(name = "vip") @Nullable VirtualIp vip,
        @Child(name = "rfs") @Nullable Rfs rfs,
        @Child(name = "user", live = true) @Nullable User user,
        @Child(name = "vhost") @Nullable VirtualHost vhost,
        @Child(name = "errd", live = true) @Nullable Errd errd,
        @Child(in = "check", live = true) List<Checker> checkers,
        @Child(name = "failover") @Nullable Failover failover,
        @Child(name = "drill", live = true) @Nullable IsolatedDrillConfig drill,
        Source source) {
    public ModuleConfig {
        macros = List.copyOf(macros);
        checkers = List.copyOf(checkers);
    }

    public Mode mode() {
        return service.mode();
    }

    /**
     * What the module replicates and how. Without {@code <rfs>} there is no directory, but the two
     * nodes still need the settings of their stream.
     */
    public Rfs replication() {
        return rfs == null ? RfsReader.rfs(ElementReader.empty()) : rfs;
    }

    /** The replicated directories; empty without {@code <rfs>}. */
    public List<ReplicatedDirectory> directories() {
        return rfs == null ? List.of() : rfs.directories();
    }

    public ApplicationKind kind() {
        return ApplicationKind.of(
                user == null ? Map.of() : user.values(),
                images().stream().map(ReplicatedDirectory::directory).toList());
    }

    /** The replicated directories that hold an image. */
    public List<ReplicatedDirectory> images() {
        return directories().stream().filter(ReplicatedDirectory::hasImage).toList();
    }

    /**
     * What is replicated, as text: directories, exclusions and, as in earlier releases, {@code
     * acl}. Two nodes replicate the same when their texts are equal. Empty without {@code <rfs>}.
     */
    public String replicatedPart() {
        String directories =
                directories().stream()
                        .map(ReplicatedDirectory::replicatedPart)
                        .sorted()
                        .collect(Collectors.joining("\n"));
        return rfs != null && rfs.acl() ? directories + "\n+acl" : directories;
    }

    /**
     * Whether a heartbeat has {@code ident="flow"}, which is for replication, although the module
     * replicates nothing.
     */
    boolean hasFlowWithoutData() {
        return rfs == null
                && heart != null
                && heart.heartbeats().stream().anyMatch(HeartbeatConfig::isFlow);
    }

    /** The {@code <fencing>} of a mirror, if it has one. */
    public @Nullable Fencing fencing() {
        return heart == null ? null : heart.fencing();
    }

    /** The virtual addresses; empty without {@code <vip>}. */
    public List<AddressConfig> virtualAddresses() {
        return vip == null ? List.of() : vip.addresses();
    }

    /**
     * The network of replication: that of {@code <flow>}, else that of the heartbeat {@code flow},
     * else that of the first heartbeat. Null when there is none of them.
     */
    public @Nullable LanReference replicationLan() {
        if (rfs != null && rfs.flow() != null) {
            return rfs.flow();
        }
        if (heart == null || heart.heartbeats().isEmpty()) {
            return null;
        }
        return heart.heartbeats().stream()
                .filter(HeartbeatConfig::isFlow)
                .findFirst()
                .orElse(heart.heartbeats().getFirst())
                .lan();
    }

    public ModuleConfig withCheckers(List<Checker> others) {
        return new ModuleConfig(
                macros, service, heart, farm, vip, rfs, user, vhost, errd, others, failover, drill,
                source);
    }

    /** The scripts, checkers and processes that are active while the application runs. */
    public Family application() {
        return mode() == Mode.MIRROR ? Family.prim : Family.both;
    }

    /** The monitored processes and services; empty without {@code <errd>}. */
    public List<MonitoredProcess> processes() {
        return errd == null ? List.of() : errd.processes();
    }

    /** Whether this is one of the services that the module's scripts start. */
    public boolean manages(MonitoredProcess process) {
        return user != null && user.services().stream().anyMatch(process::isService);
    }

    /** Whether this service is only ever restarted alone, because clients do not depend on it. */
    public boolean isHelper(MonitoredProcess process) {
        return service.escalates() && user != null && user.isHelper(process);
    }
}
