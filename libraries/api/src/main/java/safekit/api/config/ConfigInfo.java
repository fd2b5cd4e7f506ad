package safekit.api.config;

import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The signatures of a module's two configurations.
 *
 * @param active null if the module is not configured
 * @param current the files that administrators edit
 */
public record ConfigInfo(@Nullable Version active, Version current) implements Result {
    /**
     * One configuration.
     *
     * @param signature a SHA-256 of the names and contents of its files
     * @param date when it was applied or last edited, in seconds since 1970
     * @param ownKey whether the module has a key of its own
     */
    public record Version(String signature, long date, boolean ownKey) {}

    @Override
    public void print(Printer out) {
        if (active != null) {
            out.line("active " + active.signature() + " " + active.date());
        }
        out.line("current " + current.signature() + " " + current.date());
    }
}
