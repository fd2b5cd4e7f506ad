package safekit.core.config.module.application;

import java.util.List;
import safekit.core.config.Word;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/** {@code <vhost>}: host names that applications see instead of the real one. */
public record VirtualHost(@Child(name = "virtualhostname") List<Name> names, Source source) {
    /**
     * {@code <virtualhostname>}: one host name that applications see. A relative {@code envFile} is
     * below SAFEUSERBIN.
     */
    public record Name(
            @Setting(name = "name", required = true) String name,
            @Setting(name = "envfile", required = true) String envFile,
            @Setting(name = "when", byDefault = "prim") When when,
            Source source) {}

    /** In which states applications see the virtual name. */
    public enum When implements Word {
        PRIM,
        SECOND,
        BOTH
    }
}
