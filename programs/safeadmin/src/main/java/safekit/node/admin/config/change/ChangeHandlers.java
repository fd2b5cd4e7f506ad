package safekit.node.admin.config.change;

import static safekit.api.CommandFailed.invalid;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.ChangeOperations;
import safekit.api.catalog.HistoryOperations;
import safekit.api.catalog.InitOperations;
import safekit.api.control.ChangePlan;
import safekit.api.control.Interruption;
import safekit.core.config.IpAddress;
import safekit.core.config.init.MacroChange;
import safekit.core.config.init.OwnScripts;
import safekit.core.config.init.TemplateFiles;
import safekit.core.config.init.TemplateParameter;
import safekit.core.config.init.TypedAnswers;
import safekit.core.config.module.ConfigEdits;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.address.InterfaceConfig;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.replication.Durability;
import safekit.core.config.module.replication.Rfs;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.script.RestartScope;
import safekit.linux.file.DurableFile;
import safekit.node.admin.config.archive.Template;
import safekit.node.admin.config.delivery.Delivery;
import safekit.node.admin.config.local.NewDirectory;
import safekit.node.admin.control.NodeControl;
import safekit.node.admin.data.ModuleDataHandlers;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Repair;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.SetupScript;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.errd.ModuleServices;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.script.RestartSurvey;

/** Handles the {@link ChangeOperations}. Thread-safe. */
public final class ChangeHandlers {
    private static final String STOP_SERVICES = "bin/stop-services";

    private final DaemonContext context;
    private final ProblemBoard board;
    private final TemplateOrigins origins;
    private final Set<String> changing = ConcurrentHashMap.newKeySet();

    public ChangeHandlers(DaemonContext context, ProblemBoard board) {
        this.context = context;
        this.board = board;
        origins = new TemplateOrigins(context.modules());
    }

    public void register(Handlers handlers) {
        handlers.add(ChangeOperations.APPLY, this::apply);
        handlers.add(ChangeOperations.UPDATE, call -> update(call, false));
        board.addSource("the templates", origins::notices);
        handlers.add(ChangeOperations.SET_VIP, this::setVip);
        handlers.add(ChangeOperations.SET_MACRO, this::setMacro);
        handlers.add(ChangeOperations.ADD_DIRECTORY, this::addDirectory);

        for (var each :
                List.of(
                        ChangeOperations.APPLY,
                        ChangeOperations.SET_VIP,
                        ChangeOperations.UPDATE,
                        ChangeOperations.SET_MACRO,
                        ChangeOperations.DECLARE_LOCAL,
                        ChangeOperations.ALLOW_UNENCRYPTED,
                        ChangeOperations.ADD_SERVICE,
                        ChangeOperations.REMOVE_SERVICE,
                        ChangeOperations.ADD_DIRECTORY)) {
            handlers.guardForwarding(each, ChangeHandlers::requireOneNode);
        }
        handlers.add(
                ChangeOperations.INSPECT_DIRECTORY,
                call -> {
                    NewDirectory.check(context.modules(), directory(call));
                    return ModuleDataHandlers.count(directory(call));
                });
        handlers.addAction(
                ChangeOperations.PREPARE_DIRECTORY,
                call -> NewDirectory.prepare(context.modules(), directory(call)));
        handlers.add(ChangeOperations.INTERRUPTION, this::interruption);
    }

    private Interruption interruption(Call call) throws IOException, CommandFailed {
        var survey =
                new RestartSurvey(
                        context.configured(call),
                        active(call),
                        Objects.requireNonNullElse(
                                call.find(ChangeOperations.ADDED_DIRECTORIES), List.of()),
                        Objects.requireNonNullElse(
                                call.find(ChangeOperations.NEXT_SERVICES), List.of()));
        RestartScope scope = survey.scope();
        return new Interruption(
                Stream.concat(scope.services().stream(), scope.containers().stream()).toList(),
                scope.others(),
                survey.bystanders());
    }

    private static void requireOneNode(Call call) throws CommandFailed {
        if (call.get(Common.NODES).matches(".*[*,].*")) {
            throw invalid(call.operation().name() + " changes all nodes by itself")
                    .advise("run it without -H");
        }
    }

    private ChangePlan apply(Call call) throws IOException, CommandFailed {
        boolean same = !new Delivery(context.modules(), context.configured(call)).isEdited();
        if (same && context.nodes().differences(call.module()).isEmpty()) {
            call.warn(
                    "Note: only the files of this node count. Run the command where you edited them.");
            return ChangePlan.unchanged(call.module());
        }
        return run(null, call);
    }

    public List<Repair> repairs(Call call) throws IOException, CommandFailed {
        return new ModuleRepairs(context, origins, this).find(call);
    }

    /**
     * @param avoidsRestart whether new scripts alone are no reason to restart the application
     */
    ChangePlan update(Call call, boolean avoidsRestart) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        Path record = module.userVar().resolve("template.undo");
        boolean undo = call.has(ChangeOperations.UNDO);
        TemplateOrigins.Update wanted =
                undo
                        ? lastUpdate(record, call)
                        : origins.of(module)
                                .orElseThrow(() ->
                                        new CommandFailed(
                                                Code.UNSUPPORTED,
                                                call.module()
                                                        + " was not made from one of SafeKit's generic or published templates"));
        if (undo
                && hasAddedServices(call)
                && wanted.origin().files().containsKey(STOP_SERVICES)
                && wanted.latest().text(STOP_SERVICES).isEmpty()) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the earlier scripts cannot run the services that were added since")
                    .advise(
                            "first run %s",
                            "safekit module remove-service SERVICE -m " + call.module());
        }
        var choices =
                new TemplateUpdate.Choices(
                        Objects.requireNonNullElse(call.find(ChangeOperations.KEEP), List.of()),
                        Objects.requireNonNullElse(
                                call.find(ChangeOperations.REPLACE_FILES), List.of()));
        TemplateFiles next =
                (undo ? wanted : wanted.keepingDurability().keepingAddresses()).latest();
        TemplateUpdate update;
        try (var merge = TextMerge.in(context.home().var())) {
            update = TemplateUpdate.of(module.active(), wanted.origin(), next, choices, merge);
        }
        if (update.after().files().isEmpty()) {
            return ChangePlan.unchanged(call.module());
        }
        requireDurability(update, call);
        if (OwnScripts.applyTo(wanted.origin(), next)) {
            new ChangeReview(context, call).requireReadyForStubs();
        }
        boolean isLive = avoidsRestart || (!undo && isLiveRepair(module, next.template(), choices));
        String summary =
                undo ? "The last update is undone." : summary(wanted, active(call), isLive);
        if (!update.ownScripts().isEmpty()) {
            summary +=
                    "\nThese files keep your edits or source such a file, so upgrades of SafeKit do not repair them: "
                            + String.join(", ", update.ownScripts());
        }
        if (call.has(Common.DRY_RUN)) {
            // Only here: the lines may hold secrets, and every role sees the result of a job.
            String details = summary + "\n" + String.join("\n", update.lines());
            return run(update.toChange(details, isLive), call);
        }
        try {
            return run(update.toChange(summary, isLive), call);
        } finally {
            // The command also fails if the update is active, but the secondary has not started.
            Set<String> paths = update.before().files().keySet();
            TemplateFiles active = TemplateOrigins.read(module.active(), paths);
            if (!undo
                    && paths.stream()
                            .anyMatch(each ->
                                    !active.text(each).equals(update.before().text(each)))) {
                DurableFile.writePrivately(
                        record,
                        (update.after().print() + update.before().print())
                                .getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** An undo only warns, because it restores what the administrator had. */
    private void requireDurability(TemplateUpdate update, Call call)
            throws IOException, CommandFailed {
        String file = TemplateFiles.USERCONFIG;
        String xml = update.after().files().get(file);
        ModuleConfig next =
                xml == null ? null : ModuleReader.read(file, xml, call.environment()).value();
        List<String> weakenings =
                next == null ? List.of() : Durability.weakenings(active(call).rfs(), next.rfs());
        if (weakenings.isEmpty()) {
            return;
        }
        String reasons = String.join("; ", weakenings);
        if (!call.has(ChangeOperations.UNDO)) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "nothing was changed, because the update would weaken durability")
                    .because(reasons)
                    .advise("add --keep " + file + ", and copy the update's other lines by hand");
        }
        call.warn("Warning: the undo weakens durability: " + reasons);
    }

    /**
     * A security fix must not wait for a maintenance window. But the new scripts may not work with
     * a kept file that they read, which only a restart shows while a rollback is possible.
     */
    private boolean isLiveRepair(ModuleHome module, String template, TemplateUpdate.Choices choices)
            throws IOException {
        return !origins.unsafeScripts(module, template).isEmpty()
                && TemplateOrigins.read(module.active(), choices.keep()).files().values().stream()
                        .allMatch(text -> text.startsWith("#!"));
    }

    private static String summary(
            TemplateOrigins.Update wanted, ModuleConfig active, boolean isLive) {
        String summary = "The module is updated to the current " + wanted.latest().template() + ".";
        String offered = wanted.latest().text(TemplateFiles.USERCONFIG);
        Rfs rfs = active.rfs();
        if (rfs != null
                && rfs.commit() == Rfs.Commit.WRITE
                && FilledTemplate.commit(offered) == Rfs.Commit.SYNC) {
            summary +=
                    "\nIt keeps commit=\"write\", which is more durable than the template's mode.";
        }
        return isLive
                ? summary
                        + "\nCheckers use the new scripts at once, and the application from its next stop or start."
                : summary;
    }

    private static TemplateOrigins.Update lastUpdate(Path record, Call call)
            throws IOException, CommandFailed {
        List<TemplateFiles> both =
                Files.exists(record) ? TemplateFiles.parse(Files.readString(record)) : List.of();
        if (both.size() != 2) {
            throw new CommandFailed(
                            Code.NOT_FOUND,
                            "this node has no record of an update of " + call.module())
                    .advise("run the command on the node where you ran the update");
        }
        return new TemplateOrigins.Update(both.getFirst(), both.getLast());
    }

    private ChangePlan setVip(Call call) throws IOException, CommandFailed {
        ModuleConfig active = active(call);
        var typed = TypedAnswers.VirtualIp.parse(call.get(ChangeOperations.ADDRESS).strip());
        IpAddress address = IpAddress.parse(typed.address());
        if (address == null) {
            throw invalid("'%s' is not an IP address".formatted(typed.address()))
                    .advise("give it without a netmask or port, as in 10.1.0.127");
        }
        String named = typed.interfaceName();
        Predicate<ModuleConfig> isDone =
                config ->
                        addresses(config).entrySet().stream()
                                .filter(each -> named == null || named.equals(each.getValue()))
                                .anyMatch(each -> address.equals(IpAddress.parse(each.getKey())));
        if (isDone.test(active)) {
            String other = call.text(ChangeOperations.REPLACE).strip();
            if (addresses(active).containsKey(other) && !address.equals(IpAddress.parse(other))) {
                call.warnIgnored(
                        "because the module has both addresses already", ChangeOperations.REPLACE);
            }
            return ChangePlan.unchanged(call.module());
        }
        String old = replaced(addresses(active).keySet(), call);
        if (named != null && addresses(active).size() > 1) {
            throw ChangeReview.needsEditor(
                    context.configured(call), "other addresses may share the interface");
        }
        String link = named == null ? addresses(active).getOrDefault(old, "") : named;
        var review = new ChangeReview(context, call);
        review.requireSettled();
        review.onAllNodes(
                InitOperations.CHECK_HERE
                        .arguments()
                        .with(InitOperations.IP, address + (link.isEmpty() ? "" : "%" + link)));
        UnaryOperator<String> edit =
                xml ->
                        ConfigEdits.withAddress(
                                named == null ? xml : FilledTemplate.withInterface(xml, named),
                                old,
                                address.toString());
        String summary = "The virtual IP address changes from %s to %s.".formatted(old, address);
        return run(new Change(summary, edit, isDone, false), call);
    }

    /** The virtual IP addresses, each with the name of its interface or an empty text. */
    private static Map<String, String> addresses(ModuleConfig config) {
        var addresses = new LinkedHashMap<String, String>();
        VirtualIp vip = config.vip();
        for (InterfaceConfig link : vip == null ? List.<InterfaceConfig>of() : vip.interfaces()) {
            link.addresses().stream()
                    .filter(each -> !each.address().isName())
                    .forEach(each -> addresses.put(each.address().host(), link.name()));
        }
        return addresses;
    }

    private String replaced(Set<String> addresses, Call call) throws IOException, CommandFailed {
        if (addresses.isEmpty()) {
            throw ChangeReview.needsEditor(
                    context.configured(call), "it has no numeric virtual IP address");
        }
        String old = call.text(ChangeOperations.REPLACE).strip();
        if (old.isEmpty() && addresses.size() == 1) {
            return addresses.iterator().next();
        }
        if (!addresses.contains(old)) {
            throw invalid("--replace must name a virtual IP address of " + call.module())
                    .because("it has " + String.join(" and ", addresses));
        }
        return old;
    }

    private ChangePlan setMacro(Call call) throws IOException, CommandFailed {
        var typed = new LinkedHashMap<String, String>();
        for (String setting : call.get(ChangeOperations.MACROS)) {
            String[] pair = setting.split("=", 2);
            if (pair.length != 2) {
                throw invalid("--set needs NAME=VALUE, not '%s'".formatted(setting));
            }
            if (typed.put(pair[0].strip(), pair[1]) != null) {
                call.warnRepeated(pair[0].strip());
            }
        }
        ModuleConfig active = active(call);
        var macros =
                new MacroChange(
                        active, Template.parametersIn(context.configured(call).current()), typed);
        String directory = macros.directory();
        if (directory != null && macros.rejection() == null) {
            var values = Map.of(TemplateParameter.DIRECTORY, directory);
            Path files = context.configured(call).active();
            macros.follow(SetupScript.DISCOVER.run(context.home(), files, values));
        }
        String rejection = macros.rejection();
        if (rejection != null) {
            throw invalid(rejection);
        }
        if (!macros.moves().isEmpty()) {
            return move(macros, call);
        }
        boolean restarts =
                macros.needsRestart(
                        active, RestartSurvey.selectsServices(context.configured(call), active));
        return macros.isDoneIn(active)
                ? ChangePlan.unchanged(call.module())
                : run(new Change(macros.summary(), macros::edit, macros::isDoneIn, restarts), call);
    }

    private ChangePlan move(MacroChange macros, Call call) throws IOException, CommandFailed {
        String own = context.cluster().required().ownNode();
        for (String path : macros.moves().values()) {
            if (!ModuleDataHandlers.count(directory(path)).mayHaveFiles()) {
                throw invalid("%s has no files in %s".formatted(own, path))
                        .advise("put the data there first, on the primary");
            }
        }
        var change =
                new Change(
                        macros.summary(),
                        macros::edit,
                        macros::isDoneIn,
                        true,
                        Map.of(),
                        own,
                        _ -> {},
                        true);
        ChangePlan plan = run(change, call);
        if (plan.active().isEmpty() && plan.source() != null && !call.has(Common.DRY_RUN)) {
            call.step("Start it with: safekit keep %s -m %s".formatted(own, call.module()));
        }
        return plan;
    }

    private ChangePlan addDirectory(Call call) throws IOException, CommandFailed {
        var added = new LinkedHashSet<>(List.of(directory(call)));
        for (String each :
                Objects.requireNonNullElse(
                        call.find(ChangeOperations.MORE_DIRECTORIES), List.<String>of())) {
            added.add(directory(each));
        }
        ModuleConfig active = active(call);
        if (active.mode() != Mode.MIRROR) {
            throw invalid(call.module() + " is not a mirror, so it replicates no directories");
        }
        added.removeAll(FreedDirectories.of(active));
        if (added.isEmpty()) {
            return ChangePlan.unchanged(call.module());
        }
        BinaryOperator<String> edit =
                hasAddedServices(call) || ModuleServices.managed(active.user()).size() > 1
                        ? (xml, path) ->
                                ConfigEdits.withSafeCommit(
                                        ConfigEdits.withReplicated(xml, path), path)
                        : ConfigEdits::withReplicated;
        return run(
                new Change(
                        added.stream()
                                .map(each -> each + " becomes a replicated directory.")
                                .collect(Collectors.joining("\n")),
                        xml -> added.stream().map(Path::toString).reduce(xml, edit),
                        config -> FreedDirectories.of(config).containsAll(added),
                        false),
                call);
    }

    private static Path directory(Call call) throws CommandFailed {
        return directory(call.get(ChangeOperations.DIRECTORY));
    }

    private static Path directory(String typed) throws CommandFailed {
        Path path = Path.of(typed);
        if (!path.isAbsolute()) {
            throw invalid("'%s' is not an absolute path".formatted(path));
        }
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw invalid(path + " is not a directory");
        }
        return path.normalize();
    }

    /** Whether the module runs services beside the server of its template. */
    private boolean hasAddedServices(Call call) throws IOException, CommandFailed {
        return !ModuleServices.managed(active(call).user()).isEmpty()
                && Template.hasOwnServer(context.configured(call));
    }

    private ModuleConfig active(Call call) throws IOException, CommandFailed {
        return Objects.requireNonNull(context.modules().active(context.configured(call).name()));
    }

    /**
     * @param change null to apply the files as the administrator has edited them
     */
    public ChangePlan run(@Nullable Change change, Call call) throws IOException, CommandFailed {
        var review = new ChangeReview(context, call);
        if (call.has(Common.DRY_RUN)) {
            return plan(review, change, call);
        }
        if (!call.has(ChangeOperations.YES)) {
            throw invalid(
                    "this can interrupt the application: read the plan with --dry-run, then agree with --yes");
        }
        if (!changing.add(call.module())) {
            throw new CommandFailed(Code.BUSY, call.module() + " is being changed")
                    .advise("%s shows that job", "safekit job list");
        }
        try {
            ChangePlan plan = plan(review, change, call);
            if (change != null && call.operation().equals(ChangeOperations.UPDATE)) {
                var mark = HistoryOperations.MARK.forModule(call.module());
                var _ =
                        context.handlers()
                                .invoke(mark.with(HistoryOperations.OCCASION, "update"), call);
            }
            if (change != null) {
                change.preparation().run(call);
            }
            new ChangeRun(context, plan, change, call.reportingTo(new NodeControl.Unattended(call)))
                    .run();
            return plan.applied();
        } finally {
            changing.remove(call.module());
        }
    }

    private static ChangePlan plan(ChangeReview review, @Nullable Change change, Call call)
            throws IOException, CommandFailed {
        ChangePlan plan = review.plan(change);
        if (plan.source() == null) {
            call.warnIgnored(
                    "unless a mirror that has run gets a directory. For a first start, give it to safekit module start",
                    ChangeOperations.SOURCE);
        }
        if (plan.active().isEmpty()
                && plan.stops().isEmpty()
                && plan.restarts().isEmpty()
                && !String.valueOf(call.get(ChangeOperations.TIMEOUT))
                        .equals(ChangeOperations.TIMEOUT.defaultValue())) {
            call.warnIgnored("because nothing is restarted", ChangeOperations.TIMEOUT);
        }
        return plan;
    }
}
