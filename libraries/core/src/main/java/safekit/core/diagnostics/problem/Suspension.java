package safekit.core.diagnostics.problem;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import safekit.core.base.LineFormat;

/**
 * Something that an administrator has turned off, as data for the problem that reports it.
 *
 * @param kind {@link #MAINTENANCE}, {@link #COMMAND}, {@link #DRAIN}, or the name of a switch
 * @param since in seconds since 1970
 * @param until the planned end in seconds since 1970; 0 if there is none
 */
public record Suspension(String kind, long since, long until, String author, String reason) {
    /** {@code safekit maintenance on}, which applies to all nodes. */
    public static final String MAINTENANCE = "maintenance";

    /** {@code safekit maintenance run}. */
    public static final String COMMAND = "command";

    /** {@code safekit node drain}. */
    public static final String DRAIN = "drain";

    private static final String TIME = "\\d{1,12}";
    private static final LineFormat<Suspension> FORMAT =
            new LineFormat<>(
                    Suspension.class,
                    "suspension=%s;%s;%s;%s;%s",
                    "\\w+",
                    TIME,
                    TIME,
                    "[^;]*",
                    "(?s:.*)");

    /** Empty if this suspension leaves failover on. */
    public Optional<Text> whyFailoverIsOff() {
        return switch (kind) {
            case MAINTENANCE -> Optional.of(phrase("off.maintenance"));
            case COMMAND -> Optional.of(phrase("off.command"));
            case "failover" -> Optional.of(phrase("off.failover"));
            default -> Optional.empty();
        };
    }

    String print() {
        return FORMAT.print(new Suspension(kind, since, until, author.replace(';', ','), reason));
    }

    /** Reads the text of {@link #print}; null if it is none. */
    static @Nullable Suspension parse(String text) {
        return FORMAT.parse(text);
    }
}
