package safekit.bench.database;

import java.util.Locale;

/** Where a database keeps its data. */
public enum Target {
    PLAIN(""),
    /** The database's template as it is. */
    SAFEKIT(""),
    /** Patroni with a synchronous standby. */
    STANDBY(""),
    WRITE_THROUGH("s| writeback=\"on\"||"),
    IMAGE("s|writeback=\"on\"|image=\"40G\"|; /<notreplicated/d");

    private final String edit;

    Target(String edit) {
        this.edit = edit;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The sed script for the template's userconfig.xml. */
    String edit() {
        return edit;
    }
}
