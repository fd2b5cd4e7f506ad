package safekit.core.volume;

import java.util.List;
import safekit.core.status.Matter;
import safekit.core.status.ReportedProblem;

/** Reports in {@code safekit status} that a node cannot read or store replicated files. */
public final class ReplicationFailure {
    /** The key on the module's problem board. */
    public static final String KEY = "replication failure";

    private ReplicationFailure() {}

    /** The problem of this module; {@code why} names the file and the cause. */
    public static ReportedProblem of(String module, String why) {
        return new ReportedProblem(
                new Matter(
                        Matter.Level.ATTENTION,
                        module,
                        "replication fails on " + ReportedProblem.NODE,
                        "The last error was: %s. The resync is retried until it succeeds."
                                .formatted(why),
                        List.of(new Matter.Step("", "", "safekit log -m " + module))),
                ReportedProblem.Impact.NOT_REPLICATED);
    }
}
