package safekit.node.module.replication;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import safekit.core.ha.generation.GenerationRecord;
import safekit.replication.ReplicationQueries;
import safekit.replication.settings.ResyncSize;
import safekit.replication.settings.ResyncStatistics;
import safekit.replication.settings.Verification;

/**
 * Formats the replication's answers to {@link DataQuestion}s for the user.
 *
 * @param directories the path of each replicated directory
 * @param limit {@code reiallowedbw} in bytes per second; 0 = none
 */
record DataAnswers(
        ReplicationQueries engine,
        Supplier<GenerationRecord> generation,
        IntFunction<Path> directories,
        long limit) {
    /** Lines in a page, which must fit into one message. */
    private static final int PAGE = 100;

    /** The speed that is assumed when nothing was copied yet and the configuration has no limit. */
    private static final long ASSUMED_BYTES_PER_SECOND = 100_000 << 10;

    private static final int DIFFER = 2;

    String begin(DataQuestion question) {
        return switch (question) {
            case RFSVERIFY, RFSVERIFY_SLOW ->
                    engine.verify(question == DataQuestion.RFSVERIFY_SLOW);
            case RFSVERIFY_PROGRESS -> "";
            case RFSDIFF -> {
                engine.beginEstimate(generation.get());
                yield "";
            }
        };
    }

    DataAnswer answer(DataQuestion question, int from) {
        return switch (question) {
            case RFSVERIFY, RFSVERIFY_SLOW -> verified(engine.verification(from));
            case RFSVERIFY_PROGRESS -> {
                ResyncStatistics now = engine.verificationProgress();
                yield new DataAnswer(true, 0, List.of("" + now.percent(), "" + now.secondsLeft()));
            }
            case RFSDIFF -> counted(engine.estimate());
        };
    }

    private DataAnswer verified(Verification view) {
        var lines = new ArrayList<String>();
        for (Verification.Difference one : view.differences()) {
            if (lines.size() == PAGE) {
                return new DataAnswer(false, 0, lines);
            }
            lines.add(
                    "%s%s: %s"
                            .formatted(directories.apply(one.directory()), one.way(), one.what()));
        }
        if (view.phase() == Verification.Phase.RUNNING) {
            return new DataAnswer(false, 0, lines);
        }
        if (!view.problem().isEmpty()) {
            lines.add("Error: not everything was compared: " + view.problem());
            return new DataAnswer(true, 1, lines);
        }
        lines.add(
                "Verified %d bytes, %d files: %s"
                        .formatted(
                                view.bytes(),
                                view.files(),
                                view.count() == 0 ? "equal" : view.count() + " differences"));
        return new DataAnswer(true, view.count() == 0 ? 0 : DIFFER, lines);
    }

    private DataAnswer counted(ResyncSize count) {
        if (!count.done()) {
            return new DataAnswer(false, 0, List.of());
        }
        if (!count.problem().isEmpty()) {
            return DataAnswer.failed(count.problem());
        }
        String what = count.everything() ? "may differ, all are compared" : "changed";
        return new DataAnswer(
                true,
                0,
                List.of(
                        "%d files, %d bytes %s".formatted(count.files(), count.bytes(), what),
                        duration(count)));
    }

    private String duration(ResyncSize count) {
        double measured = engine.progress().secondsFor(count.files(), count.bytes());
        if (measured >= 0) {
            return estimated(measured, count.bytes() / Math.max(measured, 1), "as the last time");
        }
        long rate = limit > 0 ? limit : ASSUMED_BYTES_PER_SECOND;
        double seconds = (double) count.bytes() / rate;
        return estimated(seconds, (double) rate, limit > 0 ? "reiallowedbw" : "assumed");
    }

    private static String estimated(double seconds, double rate, String from) {
        return "Estimated synchronization %d s at %d KB/s (%s)"
                .formatted((long) Math.ceil(seconds), (long) rate >> 10, from);
    }
}
