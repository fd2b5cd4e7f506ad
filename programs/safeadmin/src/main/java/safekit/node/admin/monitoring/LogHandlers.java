package safekit.node.admin.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.MonitoringOperations;
import safekit.api.monitoring.ApplicationLogs;
import safekit.api.monitoring.CommandHistory;
import safekit.api.monitoring.LogExcerpt;
import safekit.api.monitoring.LogMessage;
import safekit.api.monitoring.StateExplanation;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.why.Chain;
import safekit.linux.concurrent.Poll;
import safekit.linux.mount.MountTable;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.DateArgument;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.home.ModuleHome;
import safekit.node.script.ApplicationLog;
import safekit.node.script.Scripts;
import safekit.node.store.CommandLog;
import safekit.node.store.Dates;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;

/**
 * Reads module logs and the command log, and writes to module logs. Reading needs only this node's
 * files, so it works for a stopped module too.
 */
public record LogHandlers(DaemonContext context, Records records) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final long MICROS_PER_SECOND = 1_000_000;

    public void register(Handlers handlers) {
        handlers.add(MonitoringOperations.LOG, this::log);
        handlers.add(MonitoringOperations.LOG_APPLICATION, this::applicationLog);
        handlers.addStream(MonitoringOperations.LOGVIEW, this::follow);
        handlers.add(MonitoringOperations.CMDLOG, this::commandLog);
        handlers.add(MonitoringOperations.WHY, this::why);
        handlers.addAction(MonitoringOperations.PRINTI, call -> write(call, false));
        handlers.addAction(MonitoringOperations.PRINTE, call -> write(call, true));
    }

    private LogExcerpt log(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.installed(call);
        List<LogEntry> entries = lastEntries(module.name(), call);
        if (entries.isEmpty()) {
            ModuleLog.requireReadable(module.log());
        }
        return new LogExcerpt(entries.stream().map(LogEntry::message).toList());
    }

    private ApplicationLogs applicationLog(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        ModuleConfig config = context.modules().requiredConfig(module.name());
        var log = new ApplicationLog(module, Scripts.environment(module, config.user()));
        if (call.has(MonitoringOperations.ONLY_SERVICE)) {
            log =
                    log.of(
                            context.modules()
                                    .requiredService(
                                            module.name(),
                                            call.get(MonitoringOperations.ONLY_SERVICE)));
        }
        var logs = new ArrayList<>(log.tail(call.get(MonitoringOperations.LINES)));
        String unmounted = log.hasScript() ? unmountedImage(config) : null;
        if (unmounted != null) {
            // That explains why the script has found nothing.
            logs.removeIf(
                    each -> each.source().equals(ApplicationLog.SCRIPT) && each.lines().isEmpty());
        }
        return new ApplicationLogs(logs, unmounted);
    }

    private static @Nullable String unmountedImage(ModuleConfig config) throws IOException {
        MountTable mounts = MountTable.read();
        return config.images().stream()
                .map(ReplicatedDirectory::directory)
                .filter(directory -> mounts.image(Path.of(directory)) == null)
                .findFirst()
                .orElse(null);
    }

    private void follow(Call call, Consumer<LogMessage> messages)
            throws IOException, CommandFailed {
        String module = context.installed(call).name();
        long lastId = records.lastLine(module);
        List<LogEntry> entries = lastEntries(module, call);
        while (!call.isAbandoned()) {
            for (LogEntry entry : entries) {
                messages.accept(entry.message());
                lastId = entry.id();
            }
            Poll.pause(POLL_INTERVAL);
            entries = records.logAfter(module, lastId, call.has(MonitoringOperations.ALL_LEVELS));
        }
    }

    private List<LogEntry> lastEntries(String module, Call call) {
        String language = call.find(MonitoringOperations.LANGUAGE);
        if (language != null && !language.equals("en")) {
            call.warn("The messages are in English: no catalogue for '%s'".formatted(language));
        }
        int count = call.get(MonitoringOperations.COUNT);
        return records.log(module, count, call.has(MonitoringOperations.ALL_LEVELS));
    }

    private CommandHistory commandLog(Call call) throws IOException {
        var entries = new ArrayList<CommandHistory.Entry>();
        for (CommandLog.Entry each : records.commandLog(call.get(MonitoringOperations.COUNT))) {
            CommandLogLine line = each.line();
            entries.add(
                    new CommandHistory.Entry(
                            each.id(),
                            time(each.dateMicros()),
                            line.type(),
                            line.module(),
                            line.pid(),
                            line.phase(),
                            line.text()));
        }
        return new CommandHistory(entries);
    }

    private static String time(long micros) {
        return Dates.instant(micros).toString();
    }

    private StateExplanation why(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.installed(call);
        String name = module.name();
        String at = call.find(MonitoringOperations.AT);
        Long id = call.find(MonitoringOperations.LOG_ID);
        if (id != null) {
            if (at != null) {
                throw CommandFailed.invalid("why takes a time or the id of a log line, not both");
            }
            return explain(name, transitionAt(module, id));
        }
        // Dates are given without fractions, so the whole second is included.
        long before =
                at == null
                        ? Long.MAX_VALUE
                        : (DateArgument.parse(at, ZoneId.systemDefault()) + 1) * MICROS_PER_SECOND;
        ModuleLog.Transition found = records.transition(name, before);
        if (found.state() == 0) {
            ModuleLog.requireReadable(module.log());
            throw new CommandFailed(
                    Code.NOT_FOUND,
                    "the log of the module %s tells no state%s"
                            .formatted(name, at == null ? "" : " until " + at));
        }
        return explain(name, found);
    }

    private static ModuleLog.Transition transitionAt(ModuleHome module, long id)
            throws IOException, CommandFailed {
        ModuleLog.Transition found = ModuleLog.Transition.NONE;
        try {
            if (Files.exists(module.log()) && !ModuleLog.withId(module.log(), id).isEmpty()) {
                found = ModuleLog.transitionAt(module.log(), id);
            }
        } catch (SQLException e) {
            throw new IOException(module.log() + " cannot be read: " + e.getMessage(), e);
        }
        if (found.state() == 0) {
            throw new CommandFailed(
                            Code.NOT_FOUND,
                            "the log of the module %s has no state at the line %d"
                                    .formatted(module.name(), id))
                    .advise("%s lists the lines", "safekit history log -m " + module.name());
        }
        return found;
    }

    public static StateExplanation explain(String module, ModuleLog.Transition found) {
        List<Chain.Line> chain = lines(found.chain());
        List<Chain.Line> remote = lines(found.remote());
        Chain.Account account = Chain.account(found.state(), chain, remote);
        return new StateExplanation(
                module,
                Chain.tell(module, found.state(), chain, remote),
                account.state(),
                entries(account.causes(), found.chain()),
                entries(account.peer(), found.remote()));
    }

    private static List<StateExplanation.Entry> entries(
            List<Chain.Sentence> sentences, List<LogEntry> log) {
        var times = new HashMap<Long, String>();
        log.forEach(each -> times.put(each.id(), time(each.dateMicros())));
        var entries = new ArrayList<StateExplanation.Entry>();
        for (Chain.Sentence each : sentences) {
            long id = each.line().id();
            entries.add(
                    new StateExplanation.Entry(
                            id, Objects.requireNonNull(times.get(id)), each.text()));
        }
        return entries;
    }

    private static List<Chain.Line> lines(List<LogEntry> entries) {
        return entries.stream()
                .map(each -> new Chain.Line(each.id(), Dates.local(each.dateMicros()), each.line()))
                .toList();
    }

    /** While a module runs, only its process writes to its log. */
    private void write(Call call, boolean event) throws IOException, CommandFailed {
        String module = context.configured(call).name();
        String text = call.get(MonitoringOperations.MESSAGE);
        if (context.runs(module)) {
            context.askModule(call, module, event ? "printe" : "printi", text);
        } else {
            records.print(module, event, text);
        }
    }
}
