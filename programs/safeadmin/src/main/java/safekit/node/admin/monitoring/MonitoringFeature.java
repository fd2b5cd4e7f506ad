package safekit.node.admin.monitoring;

import java.util.function.Consumer;
import safekit.core.diagnostics.metrics.Samples;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Feature;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.admin.platform.supervision.BootStarts;
import safekit.node.admin.platform.table.LocalModules;
import safekit.node.problem.ProblemBoard;

/** Reports status, states, resources, logs and processes. */
public final class MonitoringFeature implements Feature {
    private final DaemonContext context;
    private final ProblemBoard board;
    private final BootStarts boots;
    private final LocalModules local;
    private final Records records;
    private final StatusHandlers status;
    private final ReportMonitor reports;

    public MonitoringFeature(
            DaemonContext context,
            ProblemBoard board,
            BootStarts boots,
            LocalModules local,
            Records records) {
        this.context = context;
        this.board = board;
        this.boots = boots;
        this.local = local;
        this.records = records;
        reports = new ReportMonitor(context, board);
        status = new StatusHandlers(context, board, local, reports);
    }

    public StatusHandlers status() {
        return status;
    }

    public Consumer<Samples> metrics() {
        return reports::collect;
    }

    @Override
    public void start() {
        board.addSource(ReportMonitor.SUBJECT, reports);
    }

    @Override
    public void register(Handlers handlers) {
        status.register(handlers);
        new AcknowledgeHandlers(context.home(), board, status).register(handlers);
        new StateHandlers(context, records, new SharedStates(context.states()::of))
                .register(handlers);
        new LogHandlers(context, records).register(handlers);
        new ServiceHandlers(context, reports).register(handlers);
        new ShellHandlers(context, status).register(handlers);
        new WhatIfHandlers(context, records).register(handlers);
        new UpgradeHandlers(context, boots, local).register(handlers);
        new ProcessHandlers(context.home()).register(handlers);
        new HistoryHandlers(context.modules()).register(handlers);
        new TimelineHandlers(context).register(handlers);
    }
}
