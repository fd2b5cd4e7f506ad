package safekit.core.diagnostics.message;

import java.util.List;
import java.util.function.Predicate;

/** Texts that the {@code safekit} command prints itself. */
public final class CommandText {
    /** Printed while the command waits for safeadmin: one dot per second, all in one line. */
    public static final String WAITING_FOR_SAFEADMIN = "Waiting for safeadmin ..........";

    /** Printed when the daemon did not answer. The exit code is 3. */
    public static final String SAFEADMIN_NOT_RUNNING =
            "Error: safeadmin administrator daemon not running";

    private static final int TAIL_LINES = 3;
    private static final int TAIL_LENGTH = 400;

    private CommandText() {}

    /**
     * The command that starts safeadmin: by systemd, if the product was installed as a package.
     *
     * @param safe the directory SAFE
     * @param exists whether there is a file or directory with this path
     */
    public static String startSafeadmin(String safe, Predicate<String> exists) {
        boolean unit =
                safe.equals("/opt/safekit")
                        && exists.test("/run/systemd/system")
                        && exists.test("/usr/lib/systemd/system/safeadmin.service");
        return unit ? "systemctl start safeadmin" : safe + "/private/bin/safeadmin &";
    }

    /** The text as one word of a shell command, quoted if necessary. */
    public static String shellWord(String text) {
        return text.matches("[A-Za-z0-9_@%+=:,./-]+")
                ? text
                : "'" + text.replace("'", "'\\''") + "'";
    }

    /** The end of a program's output as one short line, for quoting in a message. */
    public static String tail(List<String> lines, String separator) {
        int first = Math.max(0, lines.size() - TAIL_LINES);
        String text = String.join(separator, lines.subList(first, lines.size()));
        int excess = text.length() - TAIL_LENGTH;
        return excess > 0 ? "..." + text.substring(excess) : text;
    }

    /** The line that stands before the output of each server when a command runs on several. */
    public static String server(String url) {
        return "---------------- Server=" + url + " ----------------";
    }
}
