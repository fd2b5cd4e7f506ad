package safekit.core.diagnostics.notification;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/** Decides what is sent next, and when, after a target has refused a message. */
public final class Refusals {
    /** A wrong Retry-After header must not silence a target for days. */
    private static final long MAX_PAUSE_SECONDS = 3600;

    /** With the title, the first fits into the 2,000 characters of Discord. */
    private static final List<Integer> TEXT_BYTES = List.of(1500, 500, 0);

    private Refusals() {}

    /**
     * What to try in turn: the message, ever shorter texts if it is for people, and finally a
     * notice that it was skipped. The notice repeats nothing that the target may have objected to.
     */
    public static List<Digest> versions(Target target, Digest message) {
        var versions = new ArrayList<>(List.of(message));
        for (int bytes : target.forPeople() ? TEXT_BYTES : List.<Integer>of()) {
            Digest shorter = message.limitedTo(bytes);
            if (shorter.text().length() < versions.getLast().text().length()) {
                versions.add(shorter);
            }
        }
        Notification last = message.events().getLast();
        String text =
                "This target has refused a message, which was skipped; run safekit status and safekit log";
        OffsetDateTime time = OffsetDateTime.parse(last.time());
        Notification notice =
                Notification.of(Notification.DROPPED, "", time, last.node(), text)
                        .numbered("refused-" + last.id(), last.sequence());
        versions.add(new Digest(List.of(notice), message.open()).limitedTo(0));
        return versions;
    }

    /** The pause that a Retry-After header asks for (RFC 9110); zero if it is invalid. */
    public static Duration retryAfter(String header, Instant now) {
        String value = header.strip();
        double seconds;
        if (value.matches("[0-9]+(\\.[0-9]+)?")) {
            seconds = Double.parseDouble(value);
        } else {
            try {
                Instant date = DateTimeFormatter.RFC_1123_DATE_TIME.parse(value, Instant::from);
                seconds = Duration.between(now, date).toMillis() / 1000.0;
            } catch (DateTimeParseException invalid) {
                return Duration.ZERO;
            }
        }
        return Duration.ofSeconds(Math.clamp((long) Math.ceil(seconds), 0, MAX_PAUSE_SECONDS));
    }
}
