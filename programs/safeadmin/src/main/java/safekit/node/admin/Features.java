package safekit.node.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import safekit.core.diagnostics.metrics.Samples;
import safekit.node.admin.arbiter.ArbiterFeature;
import safekit.node.admin.backup.BackupFeature;
import safekit.node.admin.cluster.ClusterFeature;
import safekit.node.admin.config.ConfigFeature;
import safekit.node.admin.control.ControlFeature;
import safekit.node.admin.coverage.ComparisonMonitor;
import safekit.node.admin.coverage.CoverageFeature;
import safekit.node.admin.coverage.UndecidedMonitor;
import safekit.node.admin.data.DataFeature;
import safekit.node.admin.data.ResyncHandlers;
import safekit.node.admin.drill.DrillFeature;
import safekit.node.admin.encryption.EncryptionFeature;
import safekit.node.admin.files.FilesFeature;
import safekit.node.admin.health.HealthFeature;
import safekit.node.admin.history.HistoryFeature;
import safekit.node.admin.imports.ImportFeature;
import safekit.node.admin.init.InitFeature;
import safekit.node.admin.mail.LocalMailFeature;
import safekit.node.admin.maintenance.MaintenanceFeature;
import safekit.node.admin.metrics.MetricsFeature;
import safekit.node.admin.monitoring.MonitoringFeature;
import safekit.node.admin.notification.NotificationFeature;
import safekit.node.admin.platform.Daemon;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.event.EventBus;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.supervision.MembershipPublisher;
import safekit.node.admin.platform.table.LocalModules;
import safekit.node.admin.release.ReleaseFeature;
import safekit.node.admin.replica.ReplicaFeature;
import safekit.node.admin.restore.RestoreFeature;
import safekit.node.admin.snmp.SnmpFeature;
import safekit.node.admin.support.SupportFeature;
import safekit.node.admin.upgrade.UpgradeFeature;
import safekit.node.admin.watchdog.WatchdogFeature;
import safekit.node.admin.web.WebFeature;
import safekit.node.home.Home;
import safekit.node.problem.ProblemBoard;

/** The list of safeadmin's features, with what each one uses. */
final class Features {
    private Features() {}

    /**
     * An operation's guards run in this order, which therefore decides the refusal that a user
     * sees. Returns the web service, to which the public pages redirect.
     */
    static WebFeature addTo(Daemon daemon) {
        DaemonContext context = daemon.context;
        Home home = context.home();
        ProblemBoard board = daemon.board;
        BootStarts boots = daemon.bootStarts;
        EventBus events = daemon.events;
        LocalModules local = daemon.local;
        Records records = daemon.records;
        SharedEntries store = daemon.store;
        MembershipPublisher processes = context.settings().publisher();

        daemon.add(new WatchdogFeature(context.modules(), context.supervisor()::wanted, board));
        var imports = daemon.add(new ImportFeature(context, board, boots));
        daemon.add(
                new ControlFeature(
                        context,
                        board,
                        boots,
                        local,
                        records,
                        new ResyncHandlers(context, records)::outdate));
        daemon.add(new DataFeature(context, board, records));
        var config = daemon.add(new ConfigFeature(context, board, daemon.pairs, daemon::publish));
        var cluster =
                daemon.add(new ClusterFeature(context, board, daemon.listener, store, records));
        var health = daemon.add(new HealthFeature(context, board, local.conditions()));
        var files = daemon.add(new FilesFeature(context, board));
        daemon.add(new LocalMailFeature(context, board));
        var comparisons = new ComparisonMonitor(context, board, files::syncedWith);
        var undecided = new UndecidedMonitor(context, files::pathsOf);
        daemon.add(new CoverageFeature(context, board, comparisons, undecided));
        health.addRisks(
                daemon.add(new EncryptionFeature(context, board, local.conditions()))::risks);
        health.addRisks(comparisons::leftBehind);
        health.addRisks(cluster::risks);
        var monitoring = daemon.add(new MonitoringFeature(context, board, boots, local, records));
        var status = monitoring.status();
        daemon.add(new DrillFeature(context, board, boots, records, status, health));
        daemon.add(new ReleaseFeature(context));
        var drain = daemon.add(new MaintenanceFeature(context, board, boots, local)).drain();
        var metrics = new ArrayList<Consumer<Samples>>(List.of(monitoring.metrics()));
        daemon.add(
                new MetricsFeature(
                        processes, local, status, events, health.monitor(), drain, metrics));
        daemon.add(new SnmpFeature(home, events, processes, daemon.dispatcher, status::lastKnown));
        var web =
                daemon.add(
                        new WebFeature(
                                context.modules(),
                                context.nodes(),
                                board,
                                store,
                                daemon.dispatcher,
                                events));
        daemon.add(
                new NotificationFeature(
                        context.client(), board, store, status::lastKnown, web::consoleUrl));
        var arbiter = daemon.add(new ArbiterFeature(context, board, store));
        var restore = daemon.add(new RestoreFeature(context, board, records, store)).restore();
        var replica =
                daemon.add(
                        new ReplicaFeature(context, board, store, restore, status, files, boots));
        var backup = daemon.add(new BackupFeature(restore, board, store, replica.promotedCopies()));
        health.addRisks(backup::risks);
        health.addRisks(replica::risks);
        metrics.add(replica.metrics());
        metrics.add(
                daemon.add(new HistoryFeature(context, board, store, restore, status))::addMetrics);
        daemon.add(
                new InitFeature(
                        context, cluster, arbiter.changes(), config.changes(), imports, undecided));

        daemon.add(new SupportFeature(home));
        daemon.add(new UpgradeFeature(board, daemon::node, List.of(config, arbiter, cluster, web)));
        return web;
    }
}
