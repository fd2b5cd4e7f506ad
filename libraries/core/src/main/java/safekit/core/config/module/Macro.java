package safekit.core.config.module;

import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * A {@code <macro>}: a name and the value that replaces it in attributes. Earlier macros in its
 * value are replaced already.
 */
public record Macro(
        @Setting(name = "name", required = true) String name,
        @Setting(name = "value", required = true, min = 0) String value,
        Source source) {}
