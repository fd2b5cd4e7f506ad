package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.InitOperations;
import safekit.api.catalog.ModuleOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.health.IdCorrections;
import safekit.core.diagnostics.status.Condition;
import safekit.core.replication.coverage.SyncedFile;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.files.FileTransfer;
import safekit.node.admin.health.IdComparison;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.link.NodeNames;
import safekit.node.admin.platform.link.NodeSession;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.StoreVolume;
import safekit.node.setup.ActiveConfig;

/** {@code replica deploy}: gives new servers what a failback needs, from the promoted replica. */
record Deployment(Site site) {
    private static final int MAX_UPLOAD_BYTES = 512 << 10;

    void run(ReplicaPlan plan, Call call) throws IOException, CommandFailed {
        Nodes nodes = site.nodes();
        DaemonContext context = nodes.context();
        String module = plan.module();
        List<String> servers =
                NodeNames.parse(
                        call.get(ReplicaOperations.SERVERS), context.cluster().required().config());
        CommandFailed.require(
                servers.size() == 2 && !servers.contains(plan.node()),
                "name both nodes of the pair, such as node1,node2");
        var running = new SiteModule(nodes, plan);
        if (!site.replicas().gate(module).admitsReplica() || !running.isConfigured()) {
            throw new CommandFailed(
                            Code.CONFLICT, "the replica of %s is not promoted".formatted(module))
                    .advise(
                            "if both nodes are lost, first run %s",
                            "safekit replica promote -m " + module);
        }
        ModuleConfig config = ActiveConfig.read(running.home());
        Path data = StoreVolume.of(plan).open().promoted();
        Map<String, Condition> configured = nodes.conditions(module);
        var entries = new ArrayList<String>();
        if (config.kind().comparesNodes()) {
            IdComparison.serviceUsers(config).forEach(each -> entries.add("user " + each));
            config.directories().forEach(each -> entries.add("owner " + each.directory()));
        }
        entries.addAll(
                FileTransfer.asEntries(
                        site.files().pathsOf(running.name()).stream()
                                .filter(each ->
                                        each.startsWith(SyncedFile.LOGIN)
                                                || Files.exists(
                                                        Path.of(each), LinkOption.NOFOLLOW_LINKS))
                                .toList()));
        for (String server : servers) {
            site.replicas().exchange(server); // From now on, the module cannot start there.
            if (!configured.containsKey(server)) {
                prepare(server, config, entries, call);
            }
        }
        String first =
                servers.stream()
                        .filter(configured::containsKey)
                        .findFirst()
                        .orElse(servers.getFirst());
        if (!configured.containsKey(first)) {
            install(first, plan, PointStore.archiveIn(data, module));
        }
        var deliver =
                ModuleOperations.EXPORT
                        .arguments()
                        .with(ModuleOperations.EXPORTED, module)
                        .with(ModuleOperations.FORCE, true)
                        .with(Common.NODES, String.join(",", servers));
        try (NodeSession session = context.client().sessions(call).open(first)) {
            session.call(call.request(deliver), NodeSession.relay(call));
        }
        call.step("Now bring the application back with: safekit replica failback -m " + module);
    }

    private void prepare(String server, ModuleConfig config, List<String> entries, Call call)
            throws IOException, CommandFailed {
        DaemonContext context = site.nodes().context();
        new FileTransfer(context).send(server, entries, true).forEach(call::step);
        for (ReplicatedDirectory each : config.directories()) {
            site.nodes()
                    .run(
                            server,
                            InitOperations.CREATE_DIRECTORY
                                    .arguments()
                                    .with(InitOperations.DIRECTORY, each.directory()));
        }
        IdCorrections ids = new IdComparison(context).with(server, config);
        if (config.kind().comparesNodes() && !ids.arguments().isEmpty()) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the ids on %s differ from those in the data".formatted(server))
                    .because(ids.accounts().english())
                    .advise(
                            "\nRun this on " + server + ", and repeat the command: %s",
                            ids.command());
        }
    }

    private void install(String server, ReplicaPlan plan, Path archive)
            throws IOException, CommandFailed {
        if (Files.size(archive) > MAX_UPLOAD_BYTES) {
            throw new CommandFailed(
                            Code.TOO_LARGE,
                            "the files of %s are too large to be sent".formatted(plan.module()))
                    .advise(
                            "\nRun these on "
                                    + server
                                    + ", and then safekit -H NODE,NODE -E "
                                    + plan.module()
                                    + ":\n%s\n%s",
                            "safekit replica restore -m %1$s --only /safekit-configuration --to /root/%1$s"
                                    .formatted(plan.module()),
                            "safekit module install -m %1$s /root/%1$s/safekit-configuration/%1$s.safe"
                                    .formatted(plan.module()));
        }
        site.nodes()
                .run(
                        server,
                        ModuleOperations.INSTALL
                                .forModule(plan.module())
                                .with(ModuleOperations.REINSTALL, true)
                                .with(ModuleOperations.UPLOAD, Files.readAllBytes(archive)));
    }
}
