package safekit.core.config.module.application;

import java.time.Duration;
import java.util.List;
import safekit.core.config.Word;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/** {@code <errd>}: the processes and services that are monitored. */
public record Errd(
        @Setting(name = "polltimer", byDefault = "30") Duration pollTimer,
        @Setting(name = "detection", byDefault = "poll") Detection detection,
        @Setting(name = "restart_grace", byDefault = "10", min = 0) Duration restartGrace,
        @Child(name = "proc") List<MonitoredProcess> processes,
        Source source) {
    /** A module without {@code <errd>}. */
    public static final Errd NOTHING = ElementReader.empty().read(Errd.class);

    /** Whether only polls find a failure, or also notifications from the kernel and systemd. */
    public enum Detection implements Word {
        POLL,
        IMMEDIATE
    }

    public Errd {
        processes = List.copyOf(processes);
    }

    public boolean isImmediate() {
        return detection == Detection.IMMEDIATE;
    }
}
