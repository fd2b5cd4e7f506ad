package safekit.core.config.module.application;

import java.time.Duration;
import java.util.List;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/** {@code <errd>}: the processes and services that are monitored. */
public record Errd(
        @Setting(name = "polltimer", byDefault = "30") Duration pollTimer,
        @Child(name = "proc") List<MonitoredProcess> processes,
        Source source) {
    /** A module without {@code <errd>}. */
    public static final Errd NOTHING = ElementReader.empty().read(Errd.class);

    public Errd {
        processes = List.copyOf(processes);
    }
}
