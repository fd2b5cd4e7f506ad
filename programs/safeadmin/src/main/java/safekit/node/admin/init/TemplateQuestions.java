package safekit.node.admin.init;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.init.Question;
import safekit.core.config.init.TemplateDeclaration.ImportKind;
import safekit.core.config.init.TemplateParameter;
import safekit.core.config.init.TemplateValues;
import safekit.core.config.init.TypedAnswers;
import safekit.core.config.module.FilledTemplate;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Text;
import safekit.core.imports.ServerNetwork;
import safekit.node.admin.config.archive.Template;
import safekit.node.admin.imports.ImportPlanner;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.ChangeRecord;
import safekit.node.admin.platform.module.ModuleContexts;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.SetupScript;
import safekit.node.cluster.Cluster;
import safekit.node.disk.FileCounter;
import safekit.node.errd.ServiceOwners;
import safekit.node.errd.Systemctl;
import safekit.node.home.Home;
import safekit.node.local.Reporter;

/**
 * The part of {@code init} that a template defines: its parameters and its scripts.
 *
 * @param module the name of the new module; empty while there is no valid one
 * @param imports see {@link Template#imports}
 */
public record TemplateQuestions(
        Home home,
        ImportPlanner planner,
        Template source,
        TemplateValues values,
        LearnedServices learned,
        Language language,
        String module,
        boolean imports) {
    /**
     * Looks for an existing installation that fits the answers so far.
     *
     * @param learns whether a generic template gets its defaults from the given services
     * @param continuesDialog whether an earlier request has surveyed the source of an import
     */
    static TemplateQuestions discover(
            DaemonContext context,
            ImportPlanner planner,
            Template template,
            Map<String, String> given,
            boolean learns,
            boolean continuesDialog,
            Language language)
            throws IOException, CommandFailed {
        Home home = context.home();
        String name = given.getOrDefault("module", "");
        String module = Modules.isName(name) ? name : "";
        var typed = new TemplateValues(template.declaration(), template.userconfig(), given, "");
        LearnedServices learned = LearnedServices.NOTHING;
        ImportKind kind = template.declaration().importKind();
        String found;
        if (learns && isGeneric(template)) {
            learned =
                    LearnedServices.of(
                            context,
                            peer(context.cluster().current(), given),
                            TypedAnswers.services(typed.value(TemplateParameter.SERVICES)),
                            typed.value(TemplateParameter.VIRTUAL_IP).contains(":"));
            found = TemplateParameter.DIRECTORY + "=" + learned.directories().answer();
        } else if (kind != null) {
            found = planner.discover(kind, withModule(typed.answered(), module), continuesDialog);
        } else {
            found = template.run(home, SetupScript.DISCOVER, withModule(typed.answered(), module));
        }
        var values =
                new TemplateValues(template.declaration(), template.userconfig(), given, found);
        return new TemplateQuestions(
                home, planner, template, values, learned, language, module, template.imports());
    }

    private static Map<String, String> withModule(Map<String, String> environment, String module) {
        if (!module.isEmpty()) {
            environment.put("SAFEMODULE", module);
        }
        return environment;
    }

    private static @Nullable String peer(@Nullable Cluster cluster, Map<String, String> given) {
        List<String> others =
                cluster == null
                        ? List.of()
                        : cluster.config().nodes().stream()
                                .filter(each -> !each.equals(cluster.ownNode()))
                                .toList();
        return others.stream()
                .filter(each ->
                        others.size() == 1
                                || each.equalsIgnoreCase(given.getOrDefault("peer", "").strip()))
                .findFirst()
                .orElse(null);
    }

    /**
     * Adds the running services that no module has, or the proposed directories with their sizes.
     */
    public Question withItems(Question question, Modules modules) throws IOException {
        var items = new ArrayList<Question.Item>();
        if (question.key().equals("services") && isGeneric() && Systemctl.SYSTEM.isBooted()) {
            var owners = new ServiceOwners(Systemctl.SYSTEM, ModuleContexts.others(modules, ""));
            for (var each : ServiceInspector.running().entrySet()) {
                if (owners.ofUnit(each.getKey()) == null) {
                    items.add(new Question.Item(each.getKey(), each.getValue(), null));
                }
            }
        } else if (question.key().equals("directory")) {
            for (var each : learned.directories().candidates().entrySet()) {
                items.add(
                        new Question.Item(
                                each.getKey(),
                                render(List.of(each.getValue())).getFirst(),
                                FileCounter.count(
                                        List.of(Path.of(each.getKey())), Duration.ofMillis(300))));
            }
        }
        return question.withItems(items);
    }

    /**
     * Whether this is mirror.safe or a template like it, which knows nothing of the application.
     */
    boolean isGeneric() {
        return isGeneric(source);
    }

    private static boolean isGeneric(Template template) {
        return template.declaration().isImplicit()
                && Stream.of(
                                TemplateParameter.VIRTUAL_IP,
                                TemplateParameter.DIRECTORY,
                                TemplateParameter.SERVICES)
                        .allMatch(macro -> FilledTemplate.has(template.userconfig(), macro));
    }

    /** The reasons quote file names, which can contain control characters. */
    List<String> render(List<Text> reasons) {
        return reasons.stream()
                .map(each -> language.render(each).replaceAll("\\p{Cc}", "?"))
                .toList();
    }

    boolean isDeclared() {
        return !source.declaration().isImplicit();
    }

    List<Question> questions() {
        return values.parameters().stream()
                .map(each ->
                        Question.of(
                                each.key(),
                                each.label(),
                                values.defaultValue(each.name()),
                                each.choices(),
                                each.use(),
                                each.name().equals(TemplateParameter.DIRECTORY)
                                        ? render(learned.directories().reasons())
                                        : List.of()))
                .toList();
    }

    /** Whether this question of the template can do without an answer. */
    boolean hasDefault(Question question) {
        return questions().contains(question)
                && (question.use() != TemplateParameter.Use.REQUIRED
                        || !question.defaultAnswer().isEmpty());
    }

    void check(String name) throws CommandFailed {
        String reason = values.reject(name);
        if (reason != null) {
            throw CommandFailed.invalid(reason);
        }
    }

    private Map<String, String> creationEnvironment() {
        Map<String, String> environment = withModule(values.environment(), module);
        environment.put("SAFEUSERVAR", home.module(module).userVar().toString());
        return environment;
    }

    /** What the template's import will do. Fails with its objections. */
    List<String> plan() throws CommandFailed {
        return planner.plan(source, creationEnvironment());
    }

    /** The network of this node, if its import may take addresses from it. */
    Optional<ServerNetwork> localNetwork() throws IOException, CommandFailed {
        return planner.localNetwork(source, creationEnvironment());
    }

    /** Prepares the application's data and settings on this node. */
    void create(Reporter reporter) throws IOException, CommandFailed {
        source.run(home, SetupScript.CREATE, creationEnvironment()).lines().forEach(reporter::step);
        if (isDeclared()) {
            new ChangeRecord(home.module(module)).finish();
        }
    }

    /** The command with which a client connects; empty if the template knows none. */
    String connection() throws IOException, CommandFailed {
        Map<String, String> environment = withModule(values.environment(), module);
        environment.remove(TemplateParameter.PASSWORD);
        return source.run(home, SetupScript.CONNECT, environment);
    }
}
