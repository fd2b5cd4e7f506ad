package safekit.node.admin.supervision;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.service.BootSetting;
import safekit.node.admin.install.Modules;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ModuleSetup;
import safekit.node.store.UserSetting;

/**
 * What safeadmin needs to know of a module's active configuration and of the switches that
 * administrators set. Thread-safe.
 */
public record ModuleSettings(Modules modules, MembershipPublisher sight) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /**
     * For so long a process may leave safeadmin without an answer; then it is killed. That is half
     * of the heartbeat timeout, so that its addresses and mounts are gone before the peer takes
     * over (docs/decisions/050-a-slow-disk-is-no-hang.md).
     */
    public Duration patience(String name) throws IOException {
        return timeout(name).dividedBy(2);
    }

    /** The silence after which the module's peer counts as gone. */
    public Duration timeout(String name) throws IOException {
        Heart heart = heart(name);
        return heart == null ? DEFAULT_TIMEOUT : heart.timeout();
    }

    public boolean hasArbiter(String name) throws IOException {
        Heart heart = heart(name);
        return heart != null && heart.arbiter() != null;
    }

    /** What advice calls the other node of a mirror: its name, when that can be found out. */
    public String peer(String name) {
        try {
            ModuleHome module = modules.required(name);
            return ModuleSetup.read(module, modules.id(module), "").peerName();
        } catch (IOException | CommandFailed unknown) {
            return "the other node";
        }
    }

    /**
     * After this time without a message that the module understands, it knows whether its peer says
     * something else.
     */
    public Duration doubt(String name) throws IOException {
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

    /**
     * Whether the module starts with the machine. The command {@code safekit boot} counts more than
     * the configuration.
     */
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

    /**
     * Forgets an earlier {@code safekit boot} when the new configuration says itself whether the
     * module starts with the machine.
     */
    public void bootConfigured(ModuleHome module) throws IOException {
        if (boot(module) != BootSetting.IGNORE) {
            UserSetting.of(module, UserSetting.BOOT).forget();
        }
    }

    private BootSetting boot(ModuleHome module) throws IOException {
        ModuleConfig config = modules.active(module.name());
        return config == null ? BootSetting.IGNORE : config.service().boot();
    }

    /**
     * Whether failover is on. The command {@code safekit failover} counts more than the
     * configuration.
     */
    public boolean failover(ModuleHome module) throws IOException {
        @Nullable Boolean set = UserSetting.of(module, UserSetting.FAILOVER).read();
        if (set != null) {
            return set;
        }
        ModuleConfig config = modules.active(module.name());
        return config == null || config.service().failover();
    }

    private @Nullable Heart heart(String name) {
        return modules.readable(name) instanceof ModuleConfig config ? config.heart() : null;
    }
}
