package safekit.node.admin.monitoring;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import safekit.api.CommandFailed;
import safekit.api.Problem;
import safekit.api.catalog.EventOperations;
import safekit.api.event.LogPage;
import safekit.api.event.ResourceHistory;
import safekit.api.event.ScriptLog;
import safekit.api.monitoring.LogMessage;
import safekit.core.diagnostics.message.Level;
import safekit.core.diagnostics.support.Redactor;
import safekit.core.ha.script.Userlog;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.DateArgument;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.home.ModuleHome;
import safekit.node.store.Dates;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;
import safekit.node.store.ResourceStore;

/**
 * Handles the operations that page through a module's log and resources. Each reads one entry more
 * than requested, to learn whether another page exists.
 */
record HistoryHandlers(Modules modules) {
    static final int MAX_SCRIPT_BYTES = 128 * 1024;

    void register(Handlers handlers) {
        handlers.add(EventOperations.LOG_HISTORY, this::log);
        handlers.add(EventOperations.RESOURCE_HISTORY, this::resource);
        handlers.add(
                EventOperations.SCRIPT_HISTORY,
                call -> script(modules.required(call.module()), call.get(EventOperations.LINE)));
    }

    private LogPage log(Call call) throws IOException, CommandFailed {
        int limit = limit(call);
        String from = call.find(EventOperations.FROM);
        String until = call.find(EventOperations.UNTIL);
        ZoneId zone = ZoneId.systemDefault();
        var selection =
                new ModuleLog.Selection(
                        call.find(EventOperations.BEFORE),
                        call.find(EventOperations.AFTER),
                        limit + 1,
                        levels(call.get(EventOperations.LEVELS)),
                        call.text(EventOperations.CONTAINS),
                        null,
                        from == null ? Long.MIN_VALUE : DateArgument.firstMicros(from, zone),
                        until == null ? Long.MAX_VALUE : DateArgument.lastMicros(until, zone));
        List<LogEntry> entries =
                OptionalFiles.rows(
                        modules.required(call.module()).log(), f -> ModuleLog.select(f, selection));
        boolean more = entries.size() > limit;
        List<LogMessage> lines =
                entries.stream()
                        .skip(more && selection.after() != null ? 1 : 0)
                        .limit(limit)
                        .map(LogEntry::message)
                        .toList();
        return new LogPage(lines, more);
    }

    private static Set<Level> levels(String letters) throws CommandFailed {
        if (!letters.matches("(?i)[CEUSIWD]+")) {
            throw CommandFailed.invalid(
                    "level takes letters out of CEUSIWD, not '%s'".formatted(letters));
        }
        Set<Level> levels = EnumSet.allOf(Level.class);
        levels.removeIf(level -> !letters.toUpperCase(Locale.ROOT).contains(level.name()));
        return levels;
    }

    private ResourceHistory resource(Call call) throws IOException, CommandFailed {
        int limit = limit(call);
        String name = call.get(EventOperations.RESOURCE);
        long before = Objects.requireNonNullElse(call.find(EventOperations.BEFORE), Long.MAX_VALUE);
        List<ResourceStore.HistoryEntry> entries =
                OptionalFiles.rows(
                        modules.required(call.module()).resources(),
                        file -> ResourceStore.history(file, name, "", before, limit + 1));
        return new ResourceHistory(
                name,
                entries.stream().limit(limit).map(HistoryHandlers::value).toList(),
                entries.size() > limit);
    }

    private static ResourceHistory.Value value(ResourceStore.HistoryEntry entry) {
        ResourceStore.Assignment assignment = entry.assignment();
        return new ResourceHistory.Value(
                entry.id(),
                Dates.instant(assignment.dateMicros()).toString(),
                assignment.value(),
                assignment.by());
    }

    static int limit(Call call) throws CommandFailed {
        int limit = call.get(EventOperations.LIMIT);
        if (limit < 1 || limit > EventOperations.MAX_LIMIT) {
            throw CommandFailed.invalid(
                    "limit takes a number from 1 to %d, not %d"
                            .formatted(EventOperations.MAX_LIMIT, limit));
        }
        return limit;
    }

    /** Reads a script's output. Only the module's log names the file, never the caller. */
    static ScriptLog script(ModuleHome module, long lineId) throws IOException, CommandFailed {
        List<LogEntry> found =
                OptionalFiles.rows(module.log(), log -> ModuleLog.withId(log, lineId));
        String name = found.isEmpty() ? null : Userlog.fileOf(found.getFirst().line());
        if (name == null) {
            throw new CommandFailed(
                            Problem.Code.NOT_FOUND,
                            "the log of %s has no script output for the line %d"
                                    .formatted(module.name(), lineId))
                    .because("the line does not start a script, or the module has logging=\"none\"")
                    .advise(
                            "%s lists the scripts",
                            "safekit history log --level S -m " + module.name());
        }
        Path file = module.userVar().resolve(name);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new CommandFailed(Problem.Code.NOT_FOUND, name + " does not exist")
                    .because("the oldest output is deleted when userlogsize is exceeded");
        }
        try (SeekableByteChannel channel = Files.newByteChannel(file, LinkOption.NOFOLLOW_LINKS)) {
            long size = channel.size();
            channel.position(Math.max(0, size - MAX_SCRIPT_BYTES));
            byte[] end = Channels.newInputStream(channel).readNBytes(MAX_SCRIPT_BYTES);
            String text = redactor(module).mask(new String(end, StandardCharsets.UTF_8));
            return new ScriptLog(name, size, size > MAX_SCRIPT_BYTES, text);
        }
    }

    /** Every role can read the output, but not the configuration. */
    private static Redactor redactor(ModuleHome module) throws IOException {
        Path file = module.safeconf();
        return new Redactor(Redactor.secretsIn(Files.exists(file) ? Files.readString(file) : ""));
    }
}
