package safekit.node.admin.config.change;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.api.catalog.ChangeOperations;
import safekit.api.catalog.DraftOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.config.ConfigFinding;
import safekit.api.config.ModuleData;
import safekit.api.config.ModuleImpact;
import safekit.api.config.ModuleImpact.Effect;
import safekit.api.control.ChangePlan;
import safekit.api.control.ChangePlan.AddedDirectory;
import safekit.api.control.ChangePlanner;
import safekit.core.config.Parsed;
import safekit.core.config.Severity;
import safekit.core.config.compare.Difference;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.StaticChanges;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.xml.XmlBytes;
import safekit.node.admin.config.delivery.ModuleDelivery;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.SetupScript;
import safekit.node.admin.platform.operation.Call;
import safekit.node.home.ModuleHome;

/** Checks a change on all nodes of its module before anything is stopped. */
public record ChangeReview(DaemonContext context, Call call) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String FILE = "userconfig.xml";

    /**
     * Unless the call is a dry run, this also creates the added directories where they are missing.
     */
    ChangePlan plan(@Nullable Change change) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ChangePlanner planner = requireSettled();
        Parsed<String> text = XmlBytes.decode(FILE, Files.readAllBytes(module.userconfig()));
        refuseErrors(FILE, ConfigFinding.of(text.findings()));
        String xml = text.usable();
        if (change != null) {
            requireNoOtherChange(module);
            xml = change.edit().apply(xml);
        }
        Parsed<ModuleConfig> parsed = ModuleReader.read(FILE, xml, call.environment());
        refuseErrors(FILE, ConfigFinding.of(parsed.findings()));
        ModuleConfig next = parsed.usable();
        if (change != null && !change.isDone().test(next)) {
            throw needsEditor(module, "the setting is missing, or is composed of macros");
        }
        ModuleConfig before = Objects.requireNonNull(context.modules().active(module.name()));
        List<String> changes =
                change == null ? differences(before, next) : change.summary().lines().toList();
        List<String> paths = addedPaths(before, next);
        if (paths.isEmpty()) {
            var effects = new ArrayList<>(effects(xml));
            if (change != null && change.restarts()) {
                String unmet = SetupScript.unmet(module, next);
                if (!unmet.isEmpty()) {
                    throw new CommandFailed(Code.CONFLICT, "nothing was changed").because(unmet);
                }
                effects.add(Effect.NEEDS_STOP);
            }
            return planner.plan(changes, nodes(), effects, List.of(), null);
        }
        List<AddedDirectory> added = inspect(paths);
        ChangePlan plan =
                planner.plan(
                        changes,
                        nodes(),
                        List.of(Effect.NEEDS_STOP),
                        added,
                        change != null && change.source() != null
                                ? change.source()
                                : call.find(ChangeOperations.SOURCE));
        // The nodes can validate the configuration only once its directories exist.
        if (!call.has(Common.DRY_RUN)) {
            for (String path : paths) {
                onAllNodes(
                        ChangeOperations.PREPARE_DIRECTORY
                                .arguments()
                                .with(ChangeOperations.DIRECTORY, path));
            }
            var _ = effects(xml);
        }
        return plan;
    }

    ChangePlanner requireSettled() throws IOException, CommandFailed {
        var planner = new ChangePlanner(new NodeControl(context, call).situation());
        planner.requireSettled(nodes());
        return planner;
    }

    private void requireNoOtherChange(ModuleHome module) throws IOException, CommandFailed {
        new ModuleDelivery(context).requireUnedited(module);
        List<Difference> differences = context.nodes().differences(module.name());
        if (!differences.isEmpty()) {
            throw new CommandFailed(Code.CONFLICT, differences.getFirst().text())
                    .advise(
                            "first run %s on the node that has the right configuration",
                            "safekit module apply -m " + module.name());
        }
    }

    static CommandFailed needsEditor(ModuleHome module, String why) {
        return new CommandFailed(
                        Code.UNSUPPORTED, "this command cannot change " + module.userconfig())
                .because(why)
                .advise("edit the file, then run %s", "safekit module apply -m " + module.name());
    }

    private List<String> differences(ModuleConfig before, ModuleConfig next) {
        var lines = new ArrayList<String>();
        StaticChanges.between(before, next).forEach(each -> lines.add(each.sentence()));
        // The active configuration also has the checkers that are generated from its addresses.
        StaticChanges.live(before, next).stream()
                .filter(each ->
                        !each.after().isEmpty() || !each.path().matches(".*/check/(ip|intf)"))
                .forEach(each -> lines.add(each.sentence()));
        lines.add("For all edits, including scripts, see safekit confdiff -m " + call.module());
        return lines;
    }

    /** Refuses changes after which the nodes could not tell which of them has the data. */
    private List<String> addedPaths(ModuleConfig before, ModuleConfig next)
            throws IOException, CommandFailed {
        List<Path> old = FreedDirectories.of(before);
        List<Path> all = FreedDirectories.of(next);
        List<String> added =
                all.stream().filter(each -> !old.contains(each)).map(Path::toString).toList();
        if (before.mode() != next.mode()
                || (!added.isEmpty() && (old.isEmpty() || !all.containsAll(old)))) {
            throw new CommandFailed(
                            Code.UNSUPPORTED,
                            "a new mode, and a first or moved replicated directory, need manual steps")
                    .advise(
                            "run %s, put the data in place, run %s, then follow %s",
                            "safekit module stop -m " + call.module(),
                            "safekit -H %s -E %s"
                                    .formatted(String.join(",", nodes()), call.module()),
                            "safekit status");
        }
        return added;
    }

    private List<AddedDirectory> inspect(List<String> paths) throws IOException, CommandFailed {
        // The store of synced files starts empty. Any other missing directory is probably a typo.
        String store = ReplicatedDirectory.fileStoreOf(call.module());
        var added = new ArrayList<AddedDirectory>();
        for (String path : paths) {
            var found =
                    onAllNodes(
                            ChangeOperations.INSPECT_DIRECTORY
                                    .arguments()
                                    .with(ChangeOperations.DIRECTORY, path));
            if (!path.equals(store)
                    && found.values().stream().allMatch(ModuleData.Directory::doesNotExist)) {
                throw new CommandFailed(Code.NOT_FOUND, path + " does not exist on any node")
                        .advise(
                                "check the path, or create it on the primary with the owner that the application needs");
            }
            found.forEach((node, content) -> added.add(new AddedDirectory(node, content)));
        }
        return added;
    }

    /** Fails if a node would refuse the text. */
    private List<Effect> effects(String xml) throws IOException, CommandFailed {
        ModuleImpact impact =
                context.handlers()
                        .invoke(
                                DraftOperations.MODULE_IMPACT
                                        .forModule(call.module())
                                        .with(Common.NODES, String.join(",", nodes()))
                                        .with(
                                                DraftOperations.CONTENT,
                                                xml.getBytes(StandardCharsets.UTF_8)),
                                call);
        refuseErrors(FILE, impact.validation().findings());
        for (ModuleImpact.Node node : impact.nodes()) {
            refuseErrors(node.node() + ": " + FILE, node.findings());
            if (node.effect() == Effect.REFUSED || node.effect() == Effect.UNKNOWN) {
                throw new CommandFailed(
                                Code.CONFLICT, node.node() + " cannot apply the configuration")
                        .because(String.join("; ", node.reasons()));
            }
        }
        return impact.nodes().stream().map(ModuleImpact.Node::effect).toList();
    }

    private void refuseErrors(String file, List<ConfigFinding> findings) throws CommandFailed {
        for (ConfigFinding each : findings) {
            if (each.severity() == Severity.ERROR) {
                throw new CommandFailed(Code.INVALID_CONFIGURATION, "nothing was changed")
                        .because(each.text(file));
            }
            if (each.risk() != null && !call.has(ModuleOperations.FORCE)) {
                throw new CommandFailed(Code.CONFLICT, "this change is likely to cause an outage")
                        .because(each.text(file))
                        .advise("\nCorrect it, or add --force to apply it anyway");
            }
        }
    }

    /** The answers by node. A failure names its node. */
    public <R extends Record & Result> Map<String, R> onAllNodes(Arguments<R> request)
            throws IOException, CommandFailed {
        var answers = new LinkedHashMap<String, R>();
        for (String node : nodes()) {
            try {
                answers.put(node, context.client().within(call).ask(node, request, TIMEOUT));
            } catch (CommandFailed refused) {
                throw new CommandFailed(Code.CONFLICT, node + ": " + refused.sentence());
            }
        }
        return answers;
    }

    private List<String> nodes() throws IOException, CommandFailed {
        return context.nodes().of(context.configured(call));
    }
}
