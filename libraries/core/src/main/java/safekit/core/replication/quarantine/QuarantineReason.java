package safekit.core.replication.quarantine;

/** Why files are in a quarantine. The manifest stores the text, so the texts must not change. */
public enum QuarantineReason {
    SPLIT_BRAIN("both servers went on by themselves, the data of the other one is kept"),
    GIVEN_UP("an administrator gave this data up for that of the other server"),
    ADDED_DIRECTORY("the first resync of an added directory replaced the files of this server"),
    REPAIR("the copies differed, and an administrator chose that of the other server"),
    FAILBACK("a failback replaced the files that this server had when its replica was promoted"),
    FIRST_RESYNC("the first resync replaced the files of this server");

    private final String text;

    QuarantineReason(String text) {
        this.text = text;
    }

    /** The reason as the manifest stores it. */
    public String text() {
        return text;
    }

    /** The reason in this heading. An unknown one counts as a split brain, the most serious. */
    public static QuarantineReason of(ManifestLine.Heading heading) {
        for (QuarantineReason reason : values()) {
            if (reason.text.equals(heading.reason())) {
                return reason;
            }
        }
        return SPLIT_BRAIN;
    }
}
