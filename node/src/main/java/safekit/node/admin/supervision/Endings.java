package safekit.node.admin.supervision;

import java.util.List;
import safekit.core.message.LogLine;
import safekit.core.message.Message;
import safekit.core.why.Ending;
import safekit.node.admin.warden.Records;
import safekit.node.store.LogEntry;
import safekit.node.store.ModuleLog;

/** Finds in the logs of modules why they ended. */
public record Endings(Records records) {
    /** How the module last ended. The reason is empty while it runs. */
    public Ending of(String module) {
        ModuleLog.Transition last = records.transition(module, Long.MAX_VALUE);
        List<LogLine> chain = last.chain().stream().map(LogEntry::line).toList();
        boolean stopped =
                chain.stream()
                        .filter(line -> line.key() == Message.LOCAL_STATE.key())
                        .reduce((_, later) -> later)
                        .filter(line -> line.text().contains("STOP"))
                        .isPresent();
        return stopped ? Ending.of(chain) : new Ending(false, false, "");
    }

    /**
     * Says that the module did not start, for example, with the reason and the command that tells
     * more.
     *
     * @param what what happened to the module
     */
    public String sentence(String module, String what) {
        String reason = of(module).reason();
        return "the module %1$s %2$s%3$s\nsafekit why -m %1$s tells how it came to that"
                .formatted(module, what, reason.isEmpty() ? "" : ": " + reason);
    }
}
