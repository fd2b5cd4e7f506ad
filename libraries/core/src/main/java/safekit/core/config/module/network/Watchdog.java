package safekit.core.config.module.network;

import java.time.Duration;
import java.util.regex.Pattern;
import safekit.core.config.Word;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * {@code <watchdog>}: the device that resets a node which cannot stop its application.
 *
 * @param timeout how long the application may take to stop after the node has lost its role
 */
public record Watchdog(
        @Setting(name = "device", byDefault = "/dev/watchdog") String device,
        @Setting(name = "timeout", byDefault = "60") Duration timeout,
        @Setting(name = "mode", byDefault = "reset") Mode mode,
        Source source) {
    /** Keepalives are writes, which would damage any other device or file. */
    private static final Pattern DEVICE = Pattern.compile("(/.+)?/watchdog[0-9]*");

    /** What happens when the timeout expires. */
    public enum Mode implements Word {
        RESET,
        /** The device is never opened; a reset is only logged. */
        LOG
    }

    static Watchdog read(ElementReader reader) {
        Watchdog watchdog = reader.read(Watchdog.class);
        String device = watchdog.device();
        if (!DEVICE.matcher(device).matches()) {
            reader.invalid(
                    "device", device, "the path of a watchdog device", "example: /dev/watchdog0");
        }
        return watchdog;
    }
}
