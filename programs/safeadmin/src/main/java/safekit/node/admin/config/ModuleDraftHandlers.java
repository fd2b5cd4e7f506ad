package safekit.node.admin.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.DraftOperations;
import safekit.api.config.ConfigFinding;
import safekit.api.config.ModuleImpact;
import safekit.api.config.ModuleImpact.Change;
import safekit.api.config.ModuleImpact.Effect;
import safekit.api.config.Validation;
import safekit.api.config.Vocabularies;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.ConfigVocabulary;
import safekit.core.config.Finding;
import safekit.core.config.Position;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleContext;
import safekit.core.config.module.PairChanges;
import safekit.core.config.module.StaticChanges;
import safekit.core.diagnostics.problem.Language;
import safekit.node.admin.config.delivery.Delivery;
import safekit.node.admin.config.local.ChangeTrial;
import safekit.node.admin.config.local.CheckedConfiguration;
import safekit.node.admin.config.local.Configuration;
import safekit.node.admin.config.local.RunningModule;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeNames;
import safekit.node.admin.platform.module.EditableFiles;
import safekit.node.admin.platform.module.ModuleContexts;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.cluster.Cluster;
import safekit.node.home.ModuleHome;
import safekit.node.setup.PairFile;
import safekit.node.store.UserSetting;

/**
 * Checks a userconfig.xml that need not be saved, and predicts what applying it would interrupt.
 */
record ModuleDraftHandlers(DaemonContext context) {
    private static final String FILE = "userconfig.xml";

    void register(Handlers handlers) {
        handlers.add(DraftOperations.VALIDATE_MODULE, this::validate);
        handlers.add(DraftOperations.MODULE_IMPACT, this::impact);
        handlers.add(DraftOperations.MODULE_IMPACT_HERE, this::impactOfOtherNode);
        handlers.add(
                DraftOperations.VOCABULARY,
                _ -> new Vocabularies(ConfigVocabulary.userconfig(), ConfigVocabulary.cluster()));
    }

    private byte[] content(Call call) throws IOException, CommandFailed {
        return Drafts.content(call, context.installed(call).userconfig());
    }

    private DraftScripts scripts(Call call) throws IOException, CommandFailed {
        return DraftScripts.of(
                context.home(),
                context.installed(call),
                Objects.requireNonNullElse(call.find(DraftOperations.SCRIPTS), List.of()));
    }

    private ChangeTrial trial(Call call, ModuleConfig next, boolean changesStartScripts)
            throws IOException, CommandFailed {
        return new ChangeTrial(
                context,
                call.module(),
                next,
                changesStartScripts,
                Language.of(call.get(DraftOperations.LANGUAGE)));
    }

    private Validation validate(Call call) throws IOException, CommandFailed {
        try (DraftScripts scripts = scripts(call)) {
            return validation(call, check(call, content(call), scripts));
        }
    }

    private CheckedConfiguration check(Call call, byte[] content, DraftScripts scripts)
            throws IOException, CommandFailed {
        int id = context.modules().id(context.installed(call));
        CheckedConfiguration checked = check(call, content, id, scripts.directory());
        return new CheckedConfiguration(
                checked.config(), checked.findings().stream().map(scripts::asSaved).toList());
    }

    private CheckedConfiguration check(Call call, byte[] content, int id, @Nullable Path scripts)
            throws IOException, CommandFailed {
        Cluster cluster = context.cluster().required();
        ModuleContext surroundings =
                ModuleContexts.of(
                        context.modules(), call.module(), id, cluster.config(), cluster.ownNode());
        CheckedConfiguration checked =
                CheckedConfiguration.draft(
                        context.home(), surroundings, FILE, content, scripts, call.environment());
        ModuleConfig config = checked.config();
        if (config == null) {
            return checked;
        }
        // A value that has an error needs no second finding.
        List<Position> wrong =
                checked.findings().stream().filter(Finding::isError).map(Finding::at).toList();
        return checked.with(
                trial(call, config, false).servicesAndAddresses().stream()
                        .filter(each -> !wrong.contains(each.at()))
                        .toList());
    }

    private Validation validation(Call call, CheckedConfiguration checked)
            throws IOException, CommandFailed {
        List<Finding> findings = checked.findings();
        if (call.caller().isWebUser()) {
            ModuleHome module = context.installed(call);
            findings = Configuration.undefinedVariables(module).asErrors(findings);
        }
        return Validation.of(FILE, findings);
    }

    private ModuleImpact impact(Call call) throws IOException, CommandFailed {
        try (DraftScripts scripts = scripts(call)) {
            return impact(call, scripts);
        }
    }

    private ModuleImpact impact(Call call, DraftScripts scripts) throws IOException, CommandFailed {
        byte[] content = content(call);
        CheckedConfiguration checked = check(call, content, scripts);
        Validation validation = validation(call, checked);
        ModuleConfig next = checked.usable();
        if (next == null || !validation.valid()) {
            return new ModuleImpact(validation, List.of());
        }
        ModuleHome module = context.installed(call);
        String key = keySignature(call, module);
        boolean starts = ChangeTrial.changesStartScripts(module, scripts.directory());
        var question =
                question(call, module, content, key).with(DraftOperations.START_SCRIPTS, starts);
        String own = context.cluster().required().ownNode();
        List<String> nodes = nodes(call, module);
        List<String> others = nodes.stream().filter(node -> !node.equals(own)).toList();
        var answers =
                Drafts.askAll(context.client(), others, question, call, ModuleImpact.Node::unknown);
        if (!nodes.contains(own)) {
            return new ModuleImpact(validation, answers.get());
        }
        List<Finding> failed = trial(call, next, starts).checkers(scripts.directory());
        ModuleImpact.Node local = here(module, next, key, ConfigFinding.of(failed));
        var all = new ArrayList<>(answers.get());
        all.add(nodes.indexOf(own), local);
        return new ModuleImpact(validation, all);
    }

    private Arguments<ModuleImpact.Node> question(
            Call call, ModuleHome module, byte[] content, String key)
            throws IOException, CommandFailed {
        // Another node's unapplied edits are no obstacle if they equal the delivered files, which
        // never include the key.
        boolean asSaved =
                key.isEmpty()
                        && !call.has(DraftOperations.SCRIPTS)
                        && Arrays.equals(content, EditableFiles.readLimited(module.userconfig()));
        return DraftOperations.MODULE_IMPACT_HERE
                .forModule(module.name())
                .with(DraftOperations.CONTENT, content)
                .with(DraftOperations.MODULE_ID, context.modules().id(module))
                .with(DraftOperations.KEY_SIGNATURE, key)
                .with(DraftOperations.LANGUAGE, call.get(DraftOperations.LANGUAGE))
                .with(
                        DraftOperations.SIGNATURE,
                        asSaved ? new Delivery(context.modules(), module).edited() : null);
    }

    /** Empty without a key. A key that does not exist yet differs from every signature. */
    private static String keySignature(Call call, ModuleHome module) throws IOException {
        return switch (call.text(DraftOperations.KEY)) {
            case "new" -> "new";
            case "none" -> "";
            default -> Configuration.keySignature(module.current());
        };
    }

    private List<String> nodes(Call call, ModuleHome module) throws IOException, CommandFailed {
        String named = call.has(Common.NODES) ? call.get(Common.NODES) : "*";
        List<String> pair = PairFile.read(module).nodes();
        return named.equals("*") && !pair.isEmpty()
                ? pair
                : NodeNames.parse(named, context.cluster().required().config());
    }

    /** A failure is part of the result, so that the asking node can show it. */
    private ModuleImpact.Node impactOfOtherNode(Call call) throws CommandFailed {
        ModuleHome module = context.home().module(Modules.valid(call.module()));
        Modules modules = context.modules();
        try {
            int id =
                    modules.isConfigured(module.name())
                            ? modules.id(module)
                            : call.get(DraftOperations.MODULE_ID);
            // The scripts come with the configuration, so those of this node do not count.
            CheckedConfiguration checked = check(call, call.get(DraftOperations.CONTENT), id, null);
            List<ConfigFinding> findings = ConfigFinding.of(checked.findings());
            ModuleConfig next = checked.usable();
            if (next == null) {
                return refused(module, "the configuration has errors on this node", findings);
            }
            try {
                new Delivery(modules, module).refuseEdited(call.text(DraftOperations.SIGNATURE));
            } catch (CommandFailed edited) {
                return refused(module, edited.sentence(), findings);
            }
            List<Finding> failed =
                    trial(call, next, call.has(DraftOperations.START_SCRIPTS)).checkers(null);
            return here(
                    module,
                    next,
                    call.text(DraftOperations.KEY_SIGNATURE),
                    ConfigFinding.of(checked.with(failed).findings()));
        } catch (IOException failed) {
            return ModuleImpact.Node.unknown(
                    context.cluster().required().ownNode(),
                    true,
                    String.valueOf(failed.getMessage()));
        }
    }

    private ModuleImpact.Node refused(ModuleHome module, String why, List<ConfigFinding> findings)
            throws IOException, CommandFailed {
        return node(module, new Verdict(Effect.REFUSED, List.of(why)), List.of(), findings);
    }

    private record Verdict(Effect effect, List<String> reasons) {}

    private ModuleImpact.Node here(
            ModuleHome module, ModuleConfig next, String key, List<ConfigFinding> findings)
            throws IOException, CommandFailed {
        ModuleConfig before = context.modules().readable(module.name());
        if (before == null || !context.runs(module.name())) {
            Effect effect =
                    context.modules().isConfigured(module.name()) ? Effect.STOPPED : Effect.NEW;
            return node(module, new Verdict(effect, List.of()), List.of(), findings);
        }
        boolean keyChanges = !key.equals(Configuration.keySignature(module.active()));
        var changes = new ArrayList<Change>();
        StaticChanges.live(before, next).forEach(each -> changes.add(Change.of(each, true)));
        StaticChanges.between(before, next).forEach(each -> changes.add(Change.of(each, false)));
        return node(module, whileRunning(module, before, next, keyChanges), changes, findings);
    }

    private Verdict whileRunning(
            ModuleHome module, ModuleConfig before, ModuleConfig next, boolean keyChanges)
            throws IOException {
        DisplayState state = context.states().of(module.name());
        List<String> reasons = RunningModule.reasonsToStop(before, next, keyChanges);
        if (reasons.isEmpty() && state.state().serves()) {
            reasons = RunningModule.usersToStop(module, before, next);
        }
        if (!reasons.isEmpty()) {
            return new Verdict(Effect.NEEDS_STOP, reasons);
        }
        if (state.state() != ModuleState.ALONE && !StaticChanges.appended(before, next).isEmpty()) {
            return new Verdict(Effect.NEEDS_SECONDARY_STOP, List.of(PairChanges.DIRECTORIES));
        }
        boolean paired = state.state() == ModuleState.PRIM || state.state() == ModuleState.SECOND;
        if (paired && before.heart() != null && next.heart() != null) {
            reasons = PairChanges.between(before.heart(), next.heart(), keyChanges);
        }
        if (!reasons.isEmpty()) {
            return new Verdict(Effect.NEEDS_SECONDARY_STOP, reasons);
        }
        return new Verdict(
                state.substate() == Substate.Transient ? Effect.BUSY : Effect.LIVE, List.of());
    }

    private ModuleImpact.Node node(
            ModuleHome module, Verdict verdict, List<Change> changes, List<ConfigFinding> findings)
            throws IOException, CommandFailed {
        String name = module.name();
        return new ModuleImpact.Node(
                context.cluster().required().ownNode(),
                true,
                context.modules().isConfigured(name) ? context.states().of(name).toString() : null,
                verdict.effect(),
                verdict.reasons(),
                changes.stream().filter(Change::live).map(Change::text).toList(),
                UserSetting.toReset(module),
                findings,
                changes);
    }
}
