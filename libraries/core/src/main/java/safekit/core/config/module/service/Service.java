package safekit.core.config.module.service;

import static safekit.core.config.DurationUnit.HOUR;

import java.time.Duration;
import safekit.core.config.xml.CustomXml;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;
import safekit.core.config.xml.XmlBuilder;
import safekit.core.ha.failover.LoopLimit;

/**
 * The attributes of {@code <service>}. {@code maxLoop} automatic actions are allowed within {@code
 * loopInterval}; with zero they are not counted.
 */
public record Service(
        @Setting(name = "mode", required = true) Mode mode,
        @Setting(name = "boot", byDefault = "ignore", live = true) BootSetting boot,
        @Setting(name = "boot_delay", byDefault = "0", min = 0, live = true) Duration bootDelay,
        @Setting(name = "failover", byDefault = "on") boolean failover,
        @Setting(name = "defaultprim", byDefault = "alone") DefaultPrim defaultPrim,
        @Setting(name = "maxloop", byDefault = "3", min = 0, max = 1_000_000, live = true)
                int maxLoop,
        @Setting(name = "loop_interval", byDefault = "24", unit = HOUR, min = 0, live = true)
                Duration loopInterval,
        @Setting(name = "automatic_reboot", byDefault = "off", live = true) boolean automaticReboot,
        @Setting(name = "recovery", byDefault = "maxloop", live = true) RecoveryMode recovery,
        @Setting(name = "start_timeout", byDefault = "300", live = true) Duration startTimeout,
        Source source)
        implements CustomXml {
    /** Only maxloop's counter survives a reboot, and can therefore end a series of them. */
    public boolean escalates() {
        return recovery == RecoveryMode.ESCALATE && !automaticReboot;
    }

    /** How many automatic actions the module may take. */
    public LoopLimit loopLimit() {
        return new LoopLimit(maxLoop, loopInterval, automaticReboot);
    }

    @Override
    public void customize(XmlBuilder xml) {
        if (mode == Mode.MIRROR) {
            xml.set("defaultprim", defaultPrim.word());
        } else {
            xml.remove("failover").remove("defaultprim");
        }
    }
}
