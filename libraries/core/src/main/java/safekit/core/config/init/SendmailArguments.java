package safekit.core.config.init;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Decides which arguments of a user's {@code sendmail} command another node may run. */
public final class SendmailArguments {
    private SendmailArguments() {}

    /**
     * Keeps the sender, the recipients and how the message is read. Other options could make the
     * mail server run a program or use another configuration.
     */
    public static List<String> allowed(List<String> arguments) {
        var options = new ArrayList<String>();
        var recipients = new ArrayList<String>();
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String word = rest.next();
            if (word.equals("--")) {
                rest.forEachRemaining(recipients::add);
            } else if (!word.startsWith("-")) {
                recipients.add(word);
            } else if (word.matches("-(i|t|it|ti|oi)")) {
                options.add(word);
            } else if (word.matches("(?s)-[frFBNCLOoRVXh].*")) {
                String value =
                        word.length() > 2 || !rest.hasNext() ? word.substring(2) : rest.next();
                if ("frFBN".indexOf(word.charAt(1)) >= 0) {
                    options.addAll(List.of(word.substring(0, 2), value));
                }
            }
        }
        options.add("--");
        options.addAll(recipients);
        return options;
    }
}
