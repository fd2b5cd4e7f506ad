package safekit.node.admin.platform.supervision;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.service.BootSetting;
import safekit.node.admin.platform.module.Modules;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ModuleSetup;
import safekit.node.store.UserSetting;

/** Settings from a module's active configuration and administrators' switches. Thread-safe. */
public record ModuleSettings(Modules modules, MembershipPublisher publisher) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /**
     * A process that does not answer for this long is killed. It is half the heartbeat timeout, so
     * that its addresses and mounts are gone before the failover
     * (docs/decisions/050-a-slow-disk-is-no-hang.md).
     */
    public Duration hangTimeout(String name) throws IOException {
        return timeout(name).dividedBy(2);
    }

    /** The heartbeat timeout. */
    public Duration timeout(String name) throws IOException {
        Heart heart = heart(name);
        return heart == null ? DEFAULT_TIMEOUT : heart.timeout();
    }

    public boolean hasArbiter(String name) throws IOException {
        Heart heart = heart(name);
        return heart != null && heart.arbiter() != null;
    }

    /** The name of a mirror's other node for messages, or a placeholder if it is unknown. */
    public String peer(String name) {
        try {
            ModuleHome module = modules.required(name);
            return ModuleSetup.read(module, modules.id(module), "").peerName();
        } catch (IOException | CommandFailed unknown) {
            return "the other node";
        }
    }

    /** How long a module without valid heartbeats needs to detect an incompatible peer. */
    public Duration peerDetectionTime(String name) throws IOException {
        Heart heart = heart(name);
        if (heart == null) {
            return Duration.ZERO;
        }
        Duration pulses =
                heart.heartbeats().stream()
                        .map(each -> each.pulse().multipliedBy(3))
                        .min(Comparator.naturalOrder())
                        .orElse(heart.timeout());
        Duration third = heart.timeout().dividedBy(3);
        return pulses.compareTo(third) < 0 ? pulses : third;
    }

    /** Whether the module starts at boot. {@code safekit boot} overrides the configuration. */
    public boolean startsAtBoot(ModuleHome module) throws IOException {
        return startsAtBoot(module, StartMark.of(module).isSet());
    }

    private boolean startsAtBoot(ModuleHome module, boolean started) throws IOException {
        @Nullable Boolean set = UserSetting.of(module, UserSetting.BOOT).read();
        BootSetting configured = boot(module);
        return set != null
                ? set
                : configured == BootSetting.ON || (configured == BootSetting.AUTO && started);
    }

    /** Whether the module, if it is running, starts again after a reboot. */
    public boolean survivesReboot(ModuleHome module) throws IOException {
        return startsAtBoot(module, true);
    }

    /** Discards an earlier {@code safekit boot} if the new configuration has a boot setting. */
    public void bootConfigured(ModuleHome module) throws IOException {
        if (boot(module) != BootSetting.IGNORE) {
            UserSetting.of(module, UserSetting.BOOT).forget();
        }
    }

    private BootSetting boot(ModuleHome module) throws IOException {
        ModuleConfig config = modules.active(module.name());
        return config == null ? BootSetting.IGNORE : config.service().boot();
    }

    /** Whether failover is on. {@code safekit failover} overrides the configuration. */
    public boolean failover(ModuleHome module) throws IOException {
        @Nullable Boolean set = UserSetting.of(module, UserSetting.FAILOVER).read();
        if (set != null) {
            return set;
        }
        ModuleConfig config = modules.active(module.name());
        return config == null || config.service().failover();
    }

    private @Nullable Heart heart(String name) {
        ModuleConfig config = modules.readable(name);
        return config == null ? null : config.heart();
    }
}
