package safekit.api.monitoring;

import safekit.api.Printer;
import safekit.api.Result;

/**
 * How long clients would wait if the primary of a mirror lost power now.
 *
 * @param recoverySeconds the time for its databases to replay their logs
 */
public record FailoverEstimate(String module, long detectionSeconds, long recoverySeconds)
        implements Result {
    String sentence() {
        return "%s: a failover would take about %d s now, %d s of them for crash recovery."
                .formatted(module, detectionSeconds + recoverySeconds, recoverySeconds);
    }

    @Override
    public void print(Printer out) {
        out.line(sentence());
    }
}
