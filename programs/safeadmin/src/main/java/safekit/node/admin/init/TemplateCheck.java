package safekit.node.admin.init;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.InitOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.core.config.init.TemplateParameter;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.node.admin.config.archive.ModuleArchive;
import safekit.node.admin.config.archive.Template;
import safekit.node.admin.platform.link.InvitedNode;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.SetupScript;
import safekit.node.admin.platform.operation.Call;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.OwnNode;
import safekit.node.disk.FileCounter;
import safekit.node.home.Home;
import safekit.node.local.CollectedReports;
import safekit.node.script.Scripts;

/** Runs a template's {@code setup check} on the nodes of a module that does not exist yet. */
final class TemplateCheck {
    /** Set only on the node whose data is kept. */
    private static final String SOURCE = "INIT_SOURCE";

    /** What fits into one request. A larger template is checked when it is delivered. */
    private static final long MAX_BYTES = 512 << 10;

    private final InitAnswers answers;
    private final Path archive;
    private final List<String> lines = new ArrayList<>();
    private final List<String> objections = new ArrayList<>();

    private TemplateCheck(InitAnswers answers) {
        this.answers = answers;
        archive = answers.template().source().archive();
    }

    /** Returns what the nodes have to say, or fails with their objections. All answers must fit. */
    static List<String> run(InitAnswers answers)
            throws IOException, CommandFailed, InitAnswers.Wrong {
        var check = new TemplateCheck(answers);
        if (check.isApplicable()) {
            // Without a usable configuration, its delivery names the errors.
            ModuleConfig config = ModuleReader.read("", answers.filled(), Map.of()).value();
            if (config != null) {
                check.onAllNodes(config);
            }
        }
        if (!check.objections.isEmpty()) {
            throw CommandFailed.invalid(
                    String.join("\n", check.objections.stream().distinct().toList()));
        }
        return check.lines.stream().distinct().toList();
    }

    /**
     * Without confcheck, a template's check may depend on what its {@code create} prepares. An
     * import has a plan of its own.
     */
    private boolean isApplicable() throws IOException, CommandFailed {
        return answers.template().isDeclared()
                && !answers.template().imports()
                && Files.size(archive) <= MAX_BYTES
                && ModuleArchive.file(archive, Path.of("bin/confcheck")) != null;
    }

    private void onAllNodes(ModuleConfig config)
            throws IOException, CommandFailed, InitAnswers.Wrong {
        List<String> directories =
                config.directories().stream().map(ReplicatedDirectory::directory).toList();
        if (answers.needsCluster()) {
            try (NodeSession own = answers.client().local(answers.user());
                    InvitedNode other = answers.invited()) {
                boolean isThere = answers.text("source").strip().equalsIgnoreCase(other.hostName());
                on(OwnNode.shortName(), own, config, !isThere);
                on(other.hostName(), other, config, isThere);
            }
        } else {
            Cluster cluster = answers.clusters().required();
            String source = source(cluster, directories);
            var sessions = answers.client().sessions(cluster, answers.user());
            for (String node : answers.nodes(cluster)) {
                try (NodeSession session = sessions.open(node)) {
                    on(node, session, config, node.equals(source));
                }
            }
        }
        for (String each : answers.directories()) {
            if (Files.notExists(Path.of(each))) {
                lines.add("%s does not exist on this node, and will be created.".formatted(each));
            }
        }
    }

    /** Counting all files is slow, and only needed if this node may not be the source. */
    private String source(Cluster cluster, List<String> directories)
            throws IOException, CommandFailed {
        List<Path> paths = directories.stream().map(Path::of).toList();
        boolean isHere =
                !answers.replicates()
                        || (answers.text("source").isEmpty()
                                && !FileCounter.count(paths, Duration.ofMillis(300)).isEmpty());
        return isHere
                ? cluster.ownNode()
                : new SourceQuestion(answers, directories, new CollectedReports()).source();
    }

    private void on(String node, NodeSession session, ModuleConfig config, boolean isSource)
            throws IOException {
        if (!session.supports(InitOperations.CHECK_TEMPLATE)) {
            return; // It runs the check when it gets the module.
        }
        var variables = new TreeMap<String, String>();
        if (isSource) {
            variables.putAll(answers.template().values().environment());
            variables.remove(TemplateParameter.PASSWORD);
            variables.put(SOURCE, "yes");
        }
        if (config.user() != null) {
            config.user().variables().forEach(each -> variables.put(each.name(), each.value()));
        }
        var check =
                InitOperations.CHECK_TEMPLATE
                        .arguments()
                        .with(InitOperations.MODULE, answers.text("module"))
                        .with(ModuleOperations.UPLOAD, Files.readAllBytes(archive))
                        .with(
                                InitOperations.SETTINGS,
                                variables.entrySet().stream()
                                        .map(each -> each.getKey() + "=" + each.getValue())
                                        .toList());
        try {
            lines.addAll(session.call(answers.request(check)).lines().toList());
        } catch (CommandFailed failed) {
            objections.add(node + ": " + failed.sentence());
        }
    }

    /** The part of one node. */
    static void here(Home home, Call call) throws IOException, CommandFailed {
        var environment = new TreeMap<String, String>();
        for (String each :
                Objects.requireNonNullElse(call.find(InitOperations.SETTINGS), List.<String>of())) {
            String[] pair = each.split("=", 2);
            CommandFailed.require(pair.length == 2, "'%s' is not NAME=VALUE".formatted(each));
            environment.put(pair[0], pair[1]);
        }
        String module = Modules.valid(call.get(InitOperations.MODULE));
        environment.putAll(Scripts.environment(home.module(module), null));
        Path file = Files.createTempFile(home.var(), "template", ".safe");
        try {
            Files.write(file, call.get(ModuleOperations.UPLOAD));
            Template template = Template.read(file);
            try {
                template.run(home, SetupScript.CHECK, environment).lines().forEach(call::step);
            } catch (CommandFailed unmet) {
                throw new CommandFailed(Code.FAILED, unmet.problem().cause());
            }
        } finally {
            Files.delete(file);
        }
    }
}
