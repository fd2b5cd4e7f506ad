package safekit.node.admin.command;

import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.why.Chain;
import safekit.node.admin.install.Modules;
import safekit.node.admin.operation.DateArgument;
import safekit.node.admin.warden.Records;
import safekit.node.local.Answer;
import safekit.node.store.Dates;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;

/**
 * The command {@code safekit why}: says what led to the state of a module. It reads only the
 * module's log on this node, so it works for a stopped module and while the other node is gone.
 */
public final class WhyVerb {
    private static final long MICROS = 1_000_000;

    private final Modules modules;
    private final Records records;

    public WhyVerb(Modules modules, Records records) {
        this.modules = modules;
        this.records = records;
    }

    public void register(Commands commands) {
        commands.look("why", this::tell);
    }

    private void tell(Invocation call, Answer answer) throws IOException, CommandFailed {
        String name = modules.required(call.module()).name();
        String at = call.option("at");
        ModuleLog.Transition found = records.transition(name, end(at));
        if (found.state() == 0) {
            ModuleLog.requireReadable(modules.required(name).log());
            throw new CommandFailed(
                    "the log of the module %s tells no state%s"
                            .formatted(name, at == null ? "" : " until " + at));
        }
        Chain.tell(name, found.state(), lines(found.chain()), lines(found.remote()))
                .forEach(answer::line);
    }

    /**
     * The end of the time that was given. Its whole second counts, because users leave out the
     * fractions.
     */
    private static long end(@Nullable String at) throws CommandFailed {
        return at == null
                ? Long.MAX_VALUE
                : (DateArgument.parse(at, ZoneId.systemDefault()) + 1) * MICROS;
    }

    private static List<Chain.Line> lines(List<LogEntry> entries) {
        return entries.stream()
                .map(each -> new Chain.Line(each.id(), Dates.local(each.dateMicros()), each.line()))
                .toList();
    }
}
