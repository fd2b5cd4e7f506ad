package safekit.core.config;

import java.util.Locale;

/** An enum constant that configuration files spell in lower case. Its name must not change. */
public interface Word {
    String name();

    /** The spelling, for example {@code one_side_alias}. */
    default String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
