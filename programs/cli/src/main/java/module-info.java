import org.jspecify.annotations.NullMarked;

/** The {@code safekit} command. */
@NullMarked
module safekit.cli {
    requires java.net.http;
    requires java.xml;
    requires org.apache.commons.cli;
    requires static org.jspecify;
    requires safekit.api;
    requires safekit.core;
    requires safekit.linux;
    requires tools.jackson.jr.ob;
}
