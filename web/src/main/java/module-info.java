import org.jspecify.annotations.NullMarked;

/** The web service safewebserver, and the tool that creates its certificates. */
@NullMarked
module safekit.web {
    requires static org.jspecify;
    requires safekit.api;
    requires safekit.core;
}
