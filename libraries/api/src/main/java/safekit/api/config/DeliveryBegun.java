package safekit.api.config;

import org.jspecify.annotations.Nullable;
import safekit.api.Printer;
import safekit.api.Result;

/**
 * The reply to {@code delivery begin}. Its text is a wire format.
 *
 * @param version the highest configuration version that the node knows
 */
public record DeliveryBegun(long version) implements Result {
    @Override
    public void print(Printer out) {
        out.line(Long.toString(version));
    }

    /** Null if the output is no such reply. */
    public static @Nullable DeliveryBegun parse(String output) {
        String number = output.strip();
        return number.matches("[0-9]{1,18}") ? new DeliveryBegun(Long.parseLong(number)) : null;
    }
}
