package safekit.replication.replica;

import java.util.List;
import java.util.function.Consumer;
import safekit.replication.settings.Report;

/** Writes what the resync of a replica reports to a trace. */
record TraceReport(List<String> directories, Consumer<String> trace) implements Report {
    @Override
    public void updating(int directory) {}

    @Override
    public void copied(Report.Sent sent) {
        note(
                "%s catch-up: compared %d bytes, sent %d bytes of %d files"
                        .formatted(
                                sent.everything() ? "full" : "incremental",
                                sent.compared(),
                                sent.bytes(),
                                sent.files()));
    }

    @Override
    public void received(Report.Statistics statistics) {}

    @Override
    public void note(String sentence) {
        trace.accept(sentence);
    }

    @Override
    public void warn(String sentence) {
        note(sentence);
    }

    @Override
    public String path(int directory) {
        return directories.get(directory);
    }
}
