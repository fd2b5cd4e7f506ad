package safekit.node.admin.init;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import safekit.api.CommandFailed;
import safekit.api.catalog.ChangeOperations;
import safekit.api.control.ChangePlan;
import safekit.core.config.module.ConfigEdits;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.Paths;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.node.admin.config.change.Change;
import safekit.node.admin.config.change.ChangeHandlers;
import safekit.node.admin.coverage.UndecidedMonitor;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;

/** The commands with which an administrator accepts that the nodes of a mirror differ. */
record DeclarationHandlers(
        DaemonContext context, ChangeHandlers changes, UndecidedMonitor undecided) {
    void register(Handlers handlers) {
        handlers.add(ChangeOperations.DECLARE_LOCAL, this::declareLocal);
        handlers.add(ChangeOperations.ALLOW_UNENCRYPTED, this::allowUnencrypted);
    }

    private ChangePlan declareLocal(Call call) throws IOException, CommandFailed {
        ModuleConfig config = replicating(call);
        List<String> given =
                Objects.requireNonNullElse(call.find(ChangeOperations.PATHS), List.of());
        List<String> replicated =
                config.directories().stream().map(ReplicatedDirectory::directory).toList();
        var paths = new LinkedHashSet<String>();
        for (String each : given.isEmpty() ? undecided.open(call.module()).paths() : given) {
            CommandFailed.require(
                    each.startsWith("/"), "'%s' is not an absolute path".formatted(each));
            String path = Path.of(each).normalize().toString();
            CommandFailed.require(
                    !Paths.isInAny(path, replicated),
                    path + " is replicated: to exclude it, add <notreplicated> to userconfig.xml");
            paths.add(path);
        }
        paths.removeAll(config.replication().localPaths());
        if (paths.isEmpty()) {
            return ChangePlan.unchanged(call.module());
        }
        return changes.run(
                new Change(
                        paths.stream()
                                .map(each ->
                                        each
                                                + " is declared local, and stays behind in a failover.")
                                .collect(Collectors.joining("\n")),
                        xml -> paths.stream().reduce(xml, ConfigEdits::withLocal),
                        next -> next.replication().localPaths().containsAll(paths),
                        false),
                call);
    }

    private ChangePlan allowUnencrypted(Call call) throws IOException, CommandFailed {
        String node = call.get(ChangeOperations.NODE).strip();
        Predicate<ModuleConfig> isDone =
                config -> config.replication().unencryptedNodes().contains(node);
        if (isDone.test(replicating(call))) {
            return ChangePlan.unchanged(call.module());
        }
        CommandFailed.require(
                context.cluster().required().config().nodes().contains(node),
                "the cluster has no node '%s'".formatted(node));
        return changes.run(
                new Change(
                        node + " may store unencrypted copies of the data.",
                        xml -> ConfigEdits.withUnencrypted(xml, node),
                        isDone,
                        false),
                call);
    }

    private ModuleConfig replicating(Call call) throws IOException, CommandFailed {
        ModuleConfig config = context.modules().requiredConfig(context.configured(call).name());
        CommandFailed.require(
                !config.directories().isEmpty(), call.module() + " replicates no directories");
        return config;
    }
}
