package safekit.node.admin.cluster;

import static safekit.api.catalog.ClusterOperations.CHANGE_ID;
import static safekit.api.catalog.ClusterOperations.FILE;
import static safekit.api.catalog.ClusterOperations.LOCK;
import static safekit.api.catalog.ClusterOperations.RELEASE;
import static safekit.api.catalog.ClusterOperations.RESERVE;
import static safekit.api.catalog.ClusterOperations.SIGNATURE_AFTER;
import static safekit.api.catalog.ClusterOperations.SIGNATURE_BEFORE;
import static safekit.api.catalog.ClusterOperations.STOP_MODULES;
import static safekit.api.catalog.ClusterOperations.ZIP;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.ClusterOperations;
import safekit.api.cluster.ClusterModules;
import safekit.api.cluster.ClusterReceipt;
import safekit.api.cluster.ClusterSignatures;
import safekit.core.config.compare.Difference;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.ha.farm.MemberTable;
import safekit.linux.file.DurableFile;
import safekit.node.admin.cluster.LocalClusterChange.Options;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.firewall.Firewall;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.cluster.Cluster;

/** Shows and changes the cluster configuration of this node. */
record ClusterHandlers(DaemonContext context, LocalClusterChange change, SharedEntries entries) {
    /** The id under which {@code cluster config} reserves this node. */
    private static final String LOCAL_CHANGE = "";

    void register(Handlers handlers) {
        handlers.addAction(ClusterOperations.CONFIG, this::config);
        handlers.addAction(ClusterOperations.DECONFIG, this::deconfig);
        handlers.addAction(
                ClusterOperations.GENKEY, call -> context.cluster().changeKey(true, call));
        handlers.addAction(
                ClusterOperations.DELKEY, call -> context.cluster().changeKey(false, call));
        handlers.add(ClusterOperations.RECEIVE, this::receive);
        handlers.addAction(ClusterOperations.MAY_LEAVE, this::mayLeave);
        new ClusterFileHandlers(context.home(), change).register(handlers);
        handlers.add(ClusterOperations.CONFINFO, _ -> signatures());
        handlers.add(ClusterOperations.STATE, _ -> modules());
    }

    private void config(Call call) throws IOException, CommandFailed {
        String lock = call.text(LOCK);
        String file = call.text(FILE);
        String forced =
                "safekit cluster config%s%s --stop-modules"
                        .formatted(
                                lock.isEmpty() ? "" : " " + lock,
                                file.isEmpty() ? "" : " " + CommandText.shellWord(file));
        change.reserve(LOCAL_CHANGE, call.author());
        try {
            change.apply(
                    call.has(FILE) ? call.path(FILE) : null,
                    new Options(lock, call.has(STOP_MODULES), forced),
                    call);
        } finally {
            change.release(LOCAL_CHANGE);
        }
    }

    private ClusterReceipt receive(Call call) throws IOException, CommandFailed {
        String changeId = call.get(CHANGE_ID);
        if (call.has(RELEASE)) {
            change.release(changeId);
            return new ClusterReceipt(false);
        }
        if (call.has(SIGNATURE_BEFORE) && !signature().equals(call.get(SIGNATURE_BEFORE))) {
            return new ClusterReceipt(!signature().equals(call.text(SIGNATURE_AFTER)));
        }
        change.reserve(changeId, call.author());
        var options =
                new Options(
                        call.text(LOCK),
                        call.has(STOP_MODULES),
                        "safekit -H NODES -G --stop-modules");
        Path zip = Files.createTempFile(context.home().cluster(), "delivered", ".zip");
        try {
            DurableFile.writePrivately(zip, call.get(ZIP));
            if (call.has(RESERVE)) {
                change.checkZip(zip, options, call);
            } else {
                change.apply(zip, options, call);
                change.release(changeId);
            }
            return new ClusterReceipt(false);
        } finally {
            Files.deleteIfExists(zip);
        }
    }

    private String signature() throws CommandFailed {
        Cluster waiting = context.cluster().waiting();
        return (waiting == null ? context.cluster().required() : waiting).signature();
    }

    private void mayLeave(Call call) throws CommandFailed {
        List<String> running = context.supervisor().running();
        if (!running.isEmpty() && !call.has(STOP_MODULES)) {
            throw new CommandFailed(Code.CONFLICT, "it would stop " + String.join(", ", running))
                    .advise("%s does so", "safekit -H NODES -G --stop-modules");
        }
    }

    private void deconfig(Call call) throws IOException, CommandFailed {
        List<String> running = context.supervisor().running();
        if (!running.isEmpty()) {
            throw new CommandFailed(Code.CONFLICT, "modules are running")
                    .because(String.join(", ", running))
                    .advise("stop them first with %s", "safekit shutdown");
        }
        boolean erases = call.has(ClusterOperations.ERASE);
        if (erases) {
            entries.distribute(call); // A recent change may still be only here.
        }
        context.cluster().deconfig();
        if (erases) {
            entries.erase();
        }
        context.supervisor().clusterChanged(false);
        new Firewall(context.home()).follow(null, false, call);
    }

    private ClusterSignatures signatures() throws IOException, CommandFailed {
        var rows = new ArrayList<ClusterSignatures.Node>();
        for (MemberTable table : context.nodes().tables()) {
            MemberTable.Confinfo each = table.confinfo();
            rows.add(
                    new ClusterSignatures.Node(
                            each.node(),
                            each.signature(),
                            date(each.date()),
                            each.locked(),
                            Instant.ofEpochSecond(each.date()).toString()));
        }
        return new ClusterSignatures(rows, context.nodes().unreachable());
    }

    private ClusterModules modules() throws IOException, CommandFailed {
        var rows = new ArrayList<ClusterModules.Entry>();
        for (MemberTable table : context.nodes().tables()) {
            for (MemberTable.Module each : table.modules()) {
                rows.add(
                        new ClusterModules.Entry(
                                table.confinfo().node(),
                                each.name(),
                                each.mode().word(),
                                each.id(),
                                date(each.date()),
                                each.signature(),
                                Instant.ofEpochSecond(each.date()).toString()));
            }
        }
        return new ClusterModules(
                rows,
                context.nodes().unreachable(),
                context.nodes().differences().stream().map(Difference::text).toList());
    }

    private static String date(long epochSeconds) {
        var time =
                LocalDateTime.ofInstant(
                        Instant.ofEpochSecond(epochSeconds), ZoneId.systemDefault());
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
    }
}
