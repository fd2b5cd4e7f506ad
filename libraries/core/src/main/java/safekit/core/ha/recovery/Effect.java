package safekit.core.ha.recovery;

import java.util.List;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.ha.mirror.ModuleCommand;

/** What the module process does after a step of {@link Recovery}, in the order of the list. */
public sealed interface Effect {
    /** A failure awaits a decision, so its command is dropped and a tick is due at once. */
    record Defer() implements Effect {}

    /** The remaining effects are logged with this {@link Situation#cause}. */
    record Attribute(long cause) implements Effect {}

    /** Each tick has this effect or the next one, whether or not samples are being taken. */
    record StartSampling(List<MonitoredProcess> servers) implements Effect {}

    record StopSampling() implements Effect {}

    record ProbeAgain(String resource) implements Effect {}

    /** Kills the processes that the latest sample of this server has found. */
    record KillServer(MonitoredProcess server) implements Effect {}

    record KillScript(String script) implements Effect {}

    /** The module stays Ready, so that its other services keep their clients. */
    record RestartServices(List<MonitoredProcess> services) implements Effect {}

    record Restart(ModuleCommand command) implements Effect {}

    record FailOver(String subject, ModuleCommand command) implements Effect {}
}
