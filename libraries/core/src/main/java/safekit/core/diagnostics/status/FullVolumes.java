package safekit.core.diagnostics.status;

import java.util.List;
import java.util.Set;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/**
 * Decides when a full volume or image is the cause of an application's failure. The application's
 * own messages often blame its data, and lead to repairs that do harm.
 */
public final class FullVolumes {
    /** The parameter that marks an image as too full to work with. */
    public static final String EXHAUSTED = "exhausted";

    /** A database allocates whole segments, and frees one that it cannot complete. */
    private static final long WORKING_SPACE = 64L << 20;

    private static final Set<ProblemCode> FAILURES =
            Set.of(
                    ProblemCode.START_SCRIPT_FAILED,
                    ProblemCode.START_SCRIPT_WAITING,
                    ProblemCode.CHECKER_DOWN,
                    ProblemCode.SERVICE_DOWN,
                    ProblemCode.PROCESS_DOWN,
                    ProblemCode.APPLICATION_ERROR,
                    ProblemCode.APPLICATION_FAILING);

    private FullVolumes() {}

    /** Whether so little is free that an application can fail although some space is left. */
    public static boolean isExhausted(long totalBytes, long freeBytes) {
        return freeBytes < Math.min(WORKING_SPACE, totalBytes / 100 * 10);
    }

    /** Whether this is a failure that a lack of space can cause. */
    public static boolean canCause(Problem problem) {
        return FAILURES.contains(problem.code()) && !ApplicationProblems.isExternal(problem);
    }

    static boolean explains(Problem volume, Problem failure) {
        boolean full =
                volume.code() == ProblemCode.VOLUME_FULL
                        || (volume.code() == ProblemCode.IMAGE_NEARLY_FULL
                                && volume.parameters().containsKey(EXHAUSTED));
        // Each retry is reported as a start, which quotes the errors of the previous one.
        return full
                && (canCause(failure) || failure.code() == ProblemCode.APPLICATION_STARTING)
                && volume.module().equals(failure.module())
                && volume.node().equals(failure.node());
    }

    /** Whether one of these problems is a full volume that explains the failure. */
    static boolean explain(List<Problem> all, Problem failure) {
        return all.stream().anyMatch(each -> explains(each, failure));
    }

    /** The same problems, in which each volume that causes a failure says so. */
    static List<Problem> annotate(List<Problem> all) {
        Text consequence = Text.phrase("volume.failsApplication");
        return all.stream()
                .map(volume ->
                        all.stream().anyMatch(each -> canCause(each) && explains(volume, each))
                                ? volume.with("consequence", consequence)
                                : volume)
                .toList();
    }
}
