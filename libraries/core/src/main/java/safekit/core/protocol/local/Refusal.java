package safekit.core.protocol.local;

/**
 * Refusals that a caller has to recognize. An answer has only an exit code and output, so these
 * markers are a part of the protocol.
 */
public enum Refusal {
    UNKNOWN_RESOURCE("no resource %s");

    private final String form;

    Refusal(String form) {
        this.form = form;
    }

    public String of(String name) {
        return form.replace("%s", name);
    }

    public boolean isIn(String errors) {
        return errors.contains(of(""));
    }
}
