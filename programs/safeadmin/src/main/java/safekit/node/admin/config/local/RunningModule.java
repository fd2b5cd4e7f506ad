package safekit.node.admin.config.local;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.PairChanges;
import safekit.core.config.module.StaticChange;
import safekit.core.config.module.StaticChanges;
import safekit.core.config.module.service.Mode;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.supervision.ModuleCalls;
import safekit.node.admin.platform.supervision.Supervisor;
import safekit.node.home.ModuleHome;
import safekit.node.local.Reporter;
import safekit.node.script.RestartSurvey;
import safekit.node.store.UserSetting;

/** Applies a new configuration to a running module. */
public record RunningModule(String name, Modules modules, ModuleCalls calls, Reporter reporter)
        implements Configuration.User {
    @Override
    public void admit(ModuleHome module, ModuleConfig next) throws IOException, CommandFailed {
        boolean keyChanges =
                !Configuration.keySignature(module.current())
                        .equals(Configuration.keySignature(module.active()));
        ModuleConfig before = modules.active(name);
        var reasons = new ArrayList<>(reasonsToStop(before, next, keyChanges));
        if (before != null) {
            // The undo of a delivery must be able to remove what that has added.
            if (StaticChanges.between(next, before).isEmpty()) {
                StaticChanges.between(before, next)
                        .forEach(each -> reasons.remove(each.sentence()));
            }
            reasons.addAll(usersToStop(module, before, next));
        }
        if (!reasons.isEmpty()) {
            reasons.forEach(reporter::warn);
            throw Supervisor.refusal(name, "cannot apply these changes while it is running")
                    .advise(
                            "to restart it with them, without a failover, run %s where you edited the files",
                            "safekit module apply -m " + name);
        }
    }

    /** The processes that need a restart of the whole application if the directories change. */
    public static List<String> usersToStop(
            ModuleHome module, ModuleConfig before, ModuleConfig next) throws IOException {
        return RestartSurvey.of(module, before, next).directoryUsers().others().stream()
                .map(each -> each + " uses a directory that is added or removed")
                .toList();
    }

    /** The changes that a running module cannot apply. */
    public static List<String> reasonsToStop(
            @Nullable ModuleConfig before, ModuleConfig next, boolean keyChanges) {
        var reasons = new ArrayList<String>();
        if (before != null) {
            StaticChanges.between(before, next).stream()
                    .map(StaticChange::sentence)
                    .forEach(reasons::add);
            if (before.user() != null && next.user() == null) {
                reasons.add("<user> is removed: no script could stop the application any more");
            }
        }
        // A mirror says itself whether its key can change now.
        if (next.mode() != Mode.MIRROR && keyChanges) {
            reasons.add(PairChanges.KEY);
        }
        return reasons;
    }

    /** Sets these switches of the module back to what the configuration says. */
    public void reset(List<String> switches, boolean failover) throws IOException, CommandFailed {
        for (String each : switches) {
            String value = each.equals(UserSetting.FAILOVER) && !failover ? "off" : "on";
            if (calls.ask(name, Request.of("safeadmin", each, value), this::warn) != 0) {
                throw new CommandFailed(
                        Problem.Code.FAILED,
                        "the module %s did not reset %s".formatted(name, each));
            }
        }
    }

    @Override
    public void reconfigure() throws IOException, CommandFailed {
        int code = calls.ask(name, Request.of("safeadmin", "config"), this::warn);
        if (code != 0) {
            throw new CommandFailed(
                    Problem.Code.CONFLICT, "the module " + name + " did not apply the change");
        }
    }

    private void warn(Output output) {
        if (!output.text().isBlank()) {
            reporter.warn(output.text().stripTrailing());
        }
    }
}
