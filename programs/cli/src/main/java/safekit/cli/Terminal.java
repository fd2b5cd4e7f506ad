package safekit.cli;

import java.io.BufferedReader;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import safekit.api.Common;

/**
 * What the command may draw. The launcher script tests which streams are terminals, because finding
 * that out in Java takes longer than most commands do.
 *
 * @param canRedraw standard output is a terminal that understands escape sequences
 * @param canShowProgress standard error is that terminal too
 */
record Terminal(boolean canRedraw, boolean canShowProgress, boolean hasColor) {
    static final Terminal NONE = new Terminal(false, false, false);

    // Unlike System.out and System.err, these report a failed write.
    static final OutputStream OUT = new FileOutputStream(FileDescriptor.out);
    static final OutputStream ERR = new FileOutputStream(FileDescriptor.err);

    static Terminal current() {
        return of(System.getProperty("safekit.terminals", ""), System.getenv());
    }

    /** Whether standard input is a terminal. */
    static boolean isInput() {
        return System.getProperty("safekit.terminals", "").contains("0");
    }

    /**
     * @param descriptors the digits of the file descriptors that are terminals, such as {@code 12}
     */
    static Terminal of(String descriptors, Map<String, String> environment) {
        String type = environment.getOrDefault("TERM", "");
        boolean capable = descriptors.contains("1") && !type.isEmpty() && !type.equals("dumb");
        return new Terminal(
                capable,
                capable && descriptors.contains("2"),
                capable && environment.getOrDefault("NO_COLOR", "").isEmpty());
    }

    /** The words of a request that tell safeadmin how to render its output. */
    List<String> requestWords() {
        var words = new ArrayList<String>();
        if (canShowProgress) {
            words.add(Common.TERMINAL.key() + "=on");
        }
        if (hasColor) {
            words.add(Common.COLOR.key() + "=on");
        }
        return words;
    }

    static BufferedReader lines(InputStream in) {
        return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    /** Prompts without echo. Returns an empty text if there is no console or no input. */
    @SuppressWarnings("SystemConsoleNull") // Since Java 25 it is null again without a terminal.
    static String readSecret(String prompt) {
        Console console = System.console();
        char[] typed = console == null ? null : console.readPassword("%s: ", prompt);
        return typed == null ? "" : new String(typed);
    }
}
