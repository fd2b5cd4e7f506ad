package safekit.node.admin.init;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.InitOperations;
import safekit.api.catalog.ServiceOperations;
import safekit.core.config.init.DirectoryProposal;
import safekit.core.config.init.ServiceAdvice;
import safekit.core.config.init.TcpPort;
import safekit.core.config.init.TypedAnswers;
import safekit.core.config.module.ConfigEdits;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.User;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.replication.Paths;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.problem.Text;
import safekit.node.admin.config.archive.Template;
import safekit.node.admin.config.change.Change;
import safekit.node.admin.config.change.ChangeReview;
import safekit.node.admin.coverage.Crontabs;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.errd.ModuleServices;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.home.ModuleHome;
import safekit.node.script.RestartSurvey;

/** What {@code module add-service} and {@code module remove-service} change. */
public record ServiceChanges(DaemonContext context, Call call) {
    /** Empty if the module has the service already. */
    public Optional<Change> add() throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ModuleConfig config = context.modules().requiredConfig(module.name());
        User user = userOf(module, config);
        var names = new ArrayList<String>();
        for (String name : TypedAnswers.services(call.get(ServiceOperations.SERVICE))) {
            if (!runs(user, name)) {
                names.add(name);
            }
        }
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String peer = requirePrimary(module);
        LearnedServices learned =
                LearnedServices.of(
                        context,
                        peer,
                        names,
                        config.virtualAddresses().stream()
                                .anyMatch(each -> each.address().host().contains(":")));
        Preparation preparation = learned.preparation();
        List<String> added =
                Stream.concat(learned.units().stream(), preparation.timers().stream())
                        .filter(each -> !user.services().contains(each))
                        .toList();
        check(learned, added);
        List<String> services = Stream.concat(user.services().stream(), added.stream()).toList();
        List<String> helpers =
                Stream.concat(
                                user.words(User.HELPERS).stream(),
                                LearnedServices.helpers(services, Template.hasOwnServer(module))
                                        .stream()
                                        .filter(added::contains))
                        .toList();
        List<String> directories =
                learned.directories().candidates().keySet().stream()
                        .filter(path ->
                                config.directories().stream()
                                        .noneMatch(each -> Paths.contains(each.directory(), path)))
                        .toList();

        String own = context.cluster().required().ownNode();
        List<String> replicated = new ArrayList<>(directories);
        if (!preparation.files().isEmpty() && config.replication().fileStore().isEmpty()) {
            replicated.add(ReplicatedDirectory.fileStoreOf(module.name()));
        }
        return Optional.of(
                new Change(
                        summary(learned, added, config),
                        xml -> {
                            String listed =
                                    user.servicesVariable().isPresent()
                                            ? xml
                                            : ConfigEdits.withServiceLists(xml);
                            return withParts(
                                    withLists(listed, services, helpers),
                                    replicated,
                                    learned,
                                    config);
                        },
                        next -> ModuleServices.managed(next.user()).equals(services),
                        !RestartSurvey.selectsServices(module, config),
                        preparation.scripts(),
                        own,
                        _ -> {
                            preparation.supply(context, peer, directories, call);
                            preparation.apply(module, call);
                            if (!preparation.files().isEmpty()) {
                                preparation.offerFiles(context, List.of(own, peer), module.name());
                            }
                        }));
    }

    /** A wrapper such as postgresql stands for its instances. */
    private static boolean runs(User user, String name) throws IOException {
        List<String> started = ModuleServices.started(user).stream().map(User::ident).toList();
        List<String> own = user.words(User.REPLACES).stream().map(User::ident).toList();
        return started.contains(User.ident(name))
                || (!own.isEmpty()
                        && ResolvedService.of(Systemctl.SYSTEM, name).allUnits().stream()
                                .anyMatch(each -> own.contains(User.ident(each.id()))));
    }

    private static String withParts(
            String userconfig,
            List<String> directories,
            LearnedServices learned,
            ModuleConfig config) {
        Preparation preparation = learned.preparation();
        List<String> unsynced = unsynced(learned, config);
        String xml =
                unsynced.isEmpty()
                        ? userconfig
                        : FilledTemplate.withCommitOnWrite(
                                userconfig, config.replication(), unsynced);
        xml = directories.stream().reduce(xml, ConfigEdits::withReplicated);
        for (String port : learned.ports().values()) {
            xml =
                    ConfigEdits.withChecker(
                            xml, preparation.checker(Objects.requireNonNull(TcpPort.parse(port))));
        }
        return directories.stream()
                .reduce(preparation.addTo(xml, true), ConfigEdits::withSafeCommit);
    }

    /** The directories that must stop relying on syncs, because the new services write there. */
    private static List<String> unsynced(LearnedServices learned, ModuleConfig config) {
        Preparation preparation = learned.preparation();
        return config.rfs() == null
                ? List.of()
                : ServiceAdvice.needingCommitOnWrite(
                        config.replication(), preparation.services(), preparation.templates());
    }

    private static String summary(
            LearnedServices learned, List<String> added, ModuleConfig config) {
        var reasons = new ArrayList<>(learned.directories().reasons());
        reasons.addAll(learned.ports().reasons());
        reasons.addAll(learned.preparation().plan());
        unsynced(learned, config)
                .forEach(each -> reasons.add(Text.phrase("init.prepare.commit", each)));
        return "The module also runs %s.\n%s".formatted(String.join(", ", added), english(reasons));
    }

    private String requirePrimary(ModuleHome module) throws IOException, CommandFailed {
        Optional<String> peer = context.nodes().peerOf(module);
        if (peer.isEmpty() || !context.states().of(module.name()).state().serves()) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "this node is not the primary of a mirror " + module.name())
                    .advise(
                            "run the command on the primary, with the service running there. For other modules, use %s",
                            "safekit module set-macro --set SERVICES=LIST -m " + module.name());
        }
        return peer.get();
    }

    private void check(LearnedServices learned, List<String> added)
            throws IOException, CommandFailed {
        if (learned.units().isEmpty()
                || DirectoryProposal.missesData(learned.directories())
                || learned.preparation().services().stream()
                        .anyMatch(each ->
                                !each.running() || ServiceAdvice.needsOwnModule(each.name()))) {
            throw new CommandFailed(Code.CONFLICT, "nothing was changed")
                    .because(english(learned.directories().reasons()));
        }
        new ChangeReview(context, call)
                .onAllNodes(
                        InitOperations.CHECK_HERE
                                .arguments()
                                .with(
                                        InitOperations.SERVICES,
                                        added.stream()
                                                .filter(each ->
                                                        !learned.preparation().suppliesUnit(each))
                                                .collect(Collectors.joining(","))));
    }

    private static String english(List<Text> sentences) {
        return sentences.stream()
                .map(each -> each.english().replaceAll("\\p{Cc}", "?"))
                .collect(Collectors.joining("\n"));
    }

    public Change remove() throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ModuleConfig config = context.modules().requiredConfig(module.name());
        User user = userOf(module, config);
        String name =
                context.modules()
                        .requiredService(call.module(), call.get(ServiceOperations.SERVICE));
        var removed = new ArrayList<>(ResolvedService.of(Systemctl.SYSTEM, name).triggers());
        removed.add(name);
        List<String> services =
                user.services().stream().filter(each -> !removed.contains(each)).toList();
        if (!user.services().contains(name)
                || (services.isEmpty() && !Template.hasOwnServer(module))) {
            throw new CommandFailed(Code.CONFLICT, name + " is the module's main service")
                    .advise(
                            "to run it without SafeKit, use %s",
                            "safekit module release -m " + call.module());
        }
        Set<String> crontabs = Crontabs.guardedBy(List.of(name)).keySet();
        if (!crontabs.isEmpty()) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "cron jobs in %s run only where %s does"
                                    .formatted(String.join(", ", crontabs), name))
                    .advise(
                            "first remove those jobs, or name another of the module's services there, on both nodes");
        }
        List<String> helpers =
                user.words(User.HELPERS).stream().filter(services::contains).toList();
        List<String> checkers =
                config.checkers().stream()
                        .map(Checker::ident)
                        .filter(each -> User.isCheckerOf(name, each))
                        .toList();
        return new Change(
                "The module no longer runs or checks %s, which stays stopped and disabled. Its directories stay replicated."
                        .formatted(name),
                xml ->
                        checkers.stream()
                                .reduce(
                                        withLists(xml, services, helpers),
                                        ConfigEdits::withoutChecker)
                                .replaceFirst(
                                        "(?m)^ *<var name=\""
                                                + User.logVariable(name)
                                                + "\"[^>]*/>\\R",
                                        ""),
                next -> ModuleServices.managed(next.user()).equals(services),
                !RestartSurvey.selectsServices(module, config));
    }

    private User userOf(ModuleHome module, ModuleConfig config) throws IOException, CommandFailed {
        User user = config.user();
        if (user == null || (user.servicesVariable().isEmpty() && !Template.hasOwnServer(module))) {
            throw new CommandFailed(
                            Code.UNSUPPORTED,
                            "the scripts of %s run no list of services".formatted(call.module()))
                    .advise(
                            "if it is from an older mariadb.safe or postgresql.safe, run %s. Otherwise run %s, then protect all services together with %s",
                            "safekit module update -m " + call.module(),
                            "safekit module release -m " + call.module(),
                            "safekit init --services LIST");
        }
        return user;
    }

    private static String withLists(String xml, List<String> services, List<String> helpers) {
        return FilledTemplate.with(
                FilledTemplate.with(xml, User.SERVICES, String.join(", ", services)),
                User.HELPERS,
                String.join(", ", helpers));
    }
}
