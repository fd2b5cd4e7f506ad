import org.jspecify.annotations.NullMarked;

/** The web service safewebserver, and the tool that creates its certificates. */
@NullMarked
module safekit.web {
    requires static org.jspecify;
    requires io.prometheus.metrics.model;
    requires io.prometheus.writer.text;
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires safekit.api;
    requires safekit.core;
    requires tools.jackson.jr.ob;
}
