package safekit.node.systemd;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.diagnostics.message.Level;
import safekit.core.diagnostics.message.LogLine;
import safekit.core.diagnostics.message.Message;
import safekit.linux.net.LocalDatagram;
import safekit.linux.sys.CallFailed;

/**
 * Repeats the log of a module, or the command log, in the journal of systemd, so that
 * administrators find it where they look first and can search it by module, state and cause. The
 * log itself is complete without it: a line that the journal does not take at once is not repeated.
 * Thread-safe.
 */
public final class SystemJournal {
    private static final String STATE_BEFORE = "Local state ";

    // Priorities of syslog.
    private static final String WARNING = "4";
    private static final String INFO = "6";

    private final String socket;
    private final String module;

    /** The last state that a line reported; empty while none did. */
    private volatile String state = "";

    /**
     * @param socket where the journal listens; empty when it does not
     */
    SystemJournal(String socket, String module) {
        this.socket = socket;
        this.module = module;
    }

    /** The journal of this machine, if systemd started this process or its parent. */
    public static SystemJournal of(String module) {
        @Nullable String socket = System.getenv("SAFEKIT_JOURNAL");
        return new SystemJournal(Objects.requireNonNullElse(socket, ""), module);
    }

    /** Repeats a line, unless it is one that only {@code safekit log -A} shows. */
    public void write(LogLine line, long cause) {
        if (line.key() == Message.LOCAL_STATE.key()) {
            state = line.text().substring(STATE_BEFORE.length());
        }
        if (!line.level().verboseOnly()) {
            send(entry(line, cause));
        }
    }

    /** Repeats the start or end of this user's command. */
    public void write(CommandLogLine line, String user) {
        var entry = new StringBuilder();
        field(entry, "MESSAGE", line.pid() + " | " + line.phase() + " | " + line.text());
        field(entry, "PRIORITY", INFO);
        field(entry, "SYSLOG_IDENTIFIER", "safekit-cmdlog");
        field(entry, "SAFEKIT_MODULE", line.module());
        field(entry, "SAFEKIT_USER", user);
        send(entry.toString());
    }

    private void send(String entry) {
        if (socket.isEmpty()) {
            return;
        }
        try {
            LocalDatagram.send(socket, entry.getBytes(StandardCharsets.UTF_8));
        } catch (CallFailed lost) {
            // The journal is busy or restarts. Nobody waits for it, and the log has the line.
            return;
        }
    }

    /** One entry in the journal's own protocol: a field a line. */
    private String entry(LogLine line, long cause) {
        var entry = new StringBuilder();
        field(entry, "MESSAGE", module + " | " + line.origin() + " | " + line.text());
        field(entry, "PRIORITY", line.level() == Level.C ? WARNING : INFO);
        field(entry, "SYSLOG_IDENTIFIER", "safekit");
        field(entry, "SYSLOG_PID", Long.toString(ProcessHandle.current().pid()));
        field(entry, "SAFEKIT_MODULE", module);
        field(entry, "SAFEKIT_STATE", state);
        field(entry, "SAFEKIT_CAUSE", cause == 0 ? "" : Long.toString(cause));
        return entry.toString();
    }

    /** A line break would begin another field, and journalctl hides text with other controls. */
    private static void field(StringBuilder entry, String name, String value) {
        if (!value.isEmpty()) {
            entry.append(name).append('=');
            for (int i = 0; i < value.length(); i++) {
                entry.append(Character.isISOControl(value.charAt(i)) ? ' ' : value.charAt(i));
            }
            entry.append('\n');
        }
    }
}
