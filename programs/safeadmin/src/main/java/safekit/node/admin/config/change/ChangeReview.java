package safekit.node.admin.config.change;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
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
import safekit.api.catalog.UpgradeOperations;
import safekit.api.config.ConfigFinding;
import safekit.api.config.ModuleData;
import safekit.api.config.ModuleImpact;
import safekit.api.config.ModuleImpact.Effect;
import safekit.api.control.ChangePlan;
import safekit.api.control.ChangePlan.AddedDirectory;
import safekit.api.control.ChangePlanner;
import safekit.api.control.Interruption;
import safekit.core.config.HostAddress;
import safekit.core.config.Parsed;
import safekit.core.config.Severity;
import safekit.core.config.compare.Difference;
import safekit.core.config.module.ConfigEdits;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.StaticChanges;
import safekit.core.config.module.application.User;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.service.Mode;
import safekit.core.config.xml.XmlBytes;
import safekit.core.diagnostics.health.EncryptionChecks;
import safekit.node.admin.config.delivery.ModuleDelivery;
import safekit.node.admin.config.local.RunningModule;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.encryption.EncryptionComparison;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.SetupScript;
import safekit.node.admin.platform.operation.Call;
import safekit.node.errd.ModuleServices;
import safekit.node.home.ModuleHome;
import safekit.node.socket.HostNames;

/** Checks a change on all nodes of its module before anything is stopped. */
public record ChangeReview(DaemonContext context, Call call) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int CONNECT_MILLIS = 5000;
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
        var changes =
                new ArrayList<>(
                        change == null
                                ? differences(before, next)
                                : change.summary().lines().toList());
        String trial = change == null ? xml : withoutNewCheckers(xml, next, change);
        List<String> paths = addedPaths(before, next, change != null && change.moves());
        List<AddedDirectory> added = inspect(paths);
        if (!paths.isEmpty()) {
            List<String> allowed = next.replication().unencryptedNodes();
            var checks = new EncryptionChecks(module.name(), paths, allowed);
            EncryptionComparison.refuse(new EncryptionComparison(context, checks).compare(nodes()));
        }
        var effects = new ArrayList<>(paths.isEmpty() ? effects(trial) : List.<Effect>of());
        boolean needsStop =
                paths.isEmpty()
                        ? effects.contains(Effect.NEEDS_STOP)
                        : !RunningModule.reasonsToStop(before, next, false).isEmpty()
                                || (change == null && !variables(before).equals(variables(next)));
        if (change != null
                && paths.isEmpty()
                && (change.restarts() || (!needsStop && !before.macros().equals(next.macros())))) {
            String unmet = SetupScript.unmet(module, next);
            if (!unmet.isEmpty()) {
                throw new CommandFailed(Code.CONFLICT, "nothing was changed").because(unmet);
            }
        }
        Interruption interruption = Interruption.NONE;
        if (needsStop || (change != null && change.restarts())) {
            effects.add(Effect.NEEDS_STOP);
        } else if (next.mode() == Mode.MIRROR && !planner.activeNodes().isEmpty()) {
            requireOpenPorts(before, next);
            interruption = interruption(planner.activeNodes().getFirst(), paths, before, next);
            changes.addAll(notes(interruption));
        }
        ChangePlan plan =
                planner.plan(
                        changes,
                        nodes(),
                        effects,
                        interruption,
                        added,
                        change != null && change.source() != null
                                ? change.source()
                                : paths.isEmpty() ? null : call.find(ChangeOperations.SOURCE));
        // The nodes can validate the configuration only once its directories exist.
        if (!paths.isEmpty() && !call.has(Common.DRY_RUN)) {
            for (String path : paths) {
                onAllNodes(
                        ChangeOperations.PREPARE_DIRECTORY
                                .arguments()
                                .with(ChangeOperations.DIRECTORY, path));
            }
            var _ = effects(trial);
        }
        return plan;
    }

    /** A checker cannot be tried before the change has written its program. */
    private String withoutNewCheckers(String xml, ModuleConfig next, Change change)
            throws IOException, CommandFailed {
        Path bin = context.configured(call).current().resolve("bin");
        return next.checkers().stream()
                .filter(each ->
                        each instanceof Checker.Custom custom
                                && change.files().containsKey("bin/" + custom.exec())
                                && Files.notExists(bin.resolve(custom.exec())))
                .map(Checker::ident)
                .reduce(xml, ConfigEdits::withoutChecker);
    }

    /** Those that only a restart applies. They may refer to a directory that the same edit adds. */
    private static List<User.Variable> variables(ModuleConfig config) {
        User user = config.user();
        return user == null
                ? List.of()
                : user.variables().stream()
                        .filter(each -> !List.of(User.SERVICES, User.HELPERS).contains(each.name()))
                        .toList();
    }

    private Interruption interruption(
            String primary, List<String> paths, ModuleConfig before, ModuleConfig next)
            throws IOException, CommandFailed {
        List<String> services = ModuleServices.managed(next.user());
        if (paths.isEmpty() && services.equals(ModuleServices.managed(before.user()))) {
            return Interruption.NONE;
        }
        var question =
                ChangeOperations.INTERRUPTION
                        .forModule(call.module())
                        .with(ChangeOperations.ADDED_DIRECTORIES, paths)
                        .with(ChangeOperations.NEXT_SERVICES, services);
        return context.client().within(call).ask(primary, question, TIMEOUT);
    }

    private static List<String> notes(Interruption found) {
        var notes = new ArrayList<String>();
        if (!found.others().isEmpty()) {
            notes.add(
                    "The application must restart, because a new directory is in use by %s."
                            .formatted(names(found.others())));
        }
        if (!found.bystanders().isEmpty()) {
            notes.add(
                    "A new directory is in use by %s. Enter or open it again afterwards, because changes from there would not be replicated."
                            .formatted(names(found.bystanders())));
        }
        return notes;
    }

    private static String names(List<String> processes) {
        return processes.getFirst() + (processes.size() > 1 ? " and others" : "");
    }

    /** A command that cannot cause an outage has no such option. */
    private boolean isForced() {
        return call.operation().parameters().contains(ModuleOperations.FORCE)
                && call.has(ModuleOperations.FORCE);
    }

    /** The checker would restart the application for a port that is closed. */
    private void requireOpenPorts(ModuleConfig before, ModuleConfig next) throws CommandFailed {
        if (isForced() || next.virtualAddresses().isEmpty()) {
            return;
        }
        HostAddress address = next.virtualAddresses().getFirst().address();
        for (String port : next.kind().checkedPorts()) {
            if (port.matches("[0-9]{1,5}") && !before.kind().checkedPorts().contains(port)) {
                try (var socket = new Socket()) {
                    socket.connect(
                            new InetSocketAddress(
                                    HostNames.address(address), Integer.parseInt(port)),
                            CONNECT_MILLIS);
                } catch (IOException | IllegalArgumentException closed) {
                    throw new CommandFailed(
                                    Code.CONFLICT, "this change is likely to cause an outage")
                            .because(
                                    "port %s of %s does not answer: %s"
                                            .formatted(port, address.host(), closed.getMessage()))
                            .advise("\nStart its service first, or add --force to check it anyway");
                }
            }
        }
    }

    ChangePlanner requireSettled() throws IOException, CommandFailed {
        var planner = new ChangePlanner(new NodeControl(context, call).situation());
        planner.requireSettled(nodes());
        return planner;
    }

    /**
     * A node of the previous release would refuse the stubs only after the application has stopped.
     * An import must be completed by the scripts that have begun it.
     */
    void requireReadyForStubs() throws IOException, CommandFailed {
        var _ = requireSettled();
        for (String node : nodes()) {
            if (!context.client().supports(node, UpgradeOperations.UPGRADE_REPAIR)) {
                throw NodeSession.previousRelease(node, "the template's new scripts");
            }
        }
        String importing = new NodeControl(context, call).situation().importing();
        if (importing != null) {
            throw new CommandFailed(
                            Code.CONFLICT, "the import on " + importing + " is not complete")
                    .advise("first run %s", "safekit module start -m " + call.module());
        }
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
    private List<String> addedPaths(ModuleConfig before, ModuleConfig next, boolean moves)
            throws IOException, CommandFailed {
        List<Path> old = FreedDirectories.of(before);
        List<Path> all = FreedDirectories.of(next);
        List<String> added =
                all.stream().filter(each -> !old.contains(each)).map(Path::toString).toList();
        if (before.mode() != next.mode()
                || (!added.isEmpty() && !moves && (old.isEmpty() || !all.containsAll(old)))) {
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
            if (each.risk() != null && !isForced()) {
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
