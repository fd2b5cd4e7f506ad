package safekit.node.module.replication;

import java.util.function.Supplier;
import safekit.core.config.module.replication.Rfs;
import safekit.core.diagnostics.message.Message;
import safekit.core.protocol.wire.Signal;
import safekit.core.replication.volume.ReplicationFailure;
import safekit.node.module.report.Journal;
import safekit.replication.ReplicatedDirectories;
import safekit.replication.settings.Report;

/** Writes the lines of a resync to the log. */
record ResyncLog(
        String module,
        Journal journal,
        ReplicatedDirectories served,
        QuarantineRequests quarantines,
        Replication.Events events,
        Supplier<Rfs> rfs)
        implements Report {
    @Override
    public void updating(int directory) {
        journal.trace("compares " + served.path(directory), 0);
    }

    @Override
    public void copied(Sent sent) {
        String what = sent.everything() ? "everything" : "what changed";
        journal.trace(
                "brought %s over: compared %d bytes, sent %d of %d files"
                        .formatted(what, sent.compared(), sent.bytes(), sent.files()),
                0);
        shrink();
    }

    /** Shrinks the heap, which a resync grows to its limit. This pauses the process for 30 ms. */
    private static void shrink() {
        System.gc();
    }

    @Override
    public void received(Statistics s) {
        if (s.files() > 0) {
            long rate = Math.round(s.bytes() / 1024.0 / Math.max(s.seconds(), 0.001));
            journal.write(
                    Message.COPIED.line(s.bytes(), s.files(), Math.round(s.seconds()), rate), 0);
            shrink();
        }
    }

    @Override
    public boolean detailed() {
        return rfs.get().resync().detail();
    }

    @Override
    public void brought(safekit.core.replication.Path file) {
        var path = new StringBuilder(served.path(file.root().generation()).toString());
        file.names().forEach(name -> path.append('/').append(name));
        journal.write(Message.FILE_COPIED.line(path), 0);
    }

    @Override
    public void cannotReplicate(String why) {
        String refusal = quarantines.refusal();
        events.cannotReplicate(
                refusal.isEmpty()
                        ? ReplicationFailure.of(module, why)
                        : ReplicationFailure.ofQuarantine(module, refusal));
    }

    @Override
    public void otherKey() {
        journal.write(Message.TLS_HANDSHAKE_FAILED.line(), 0);
    }

    @Override
    public void otherOwner(Signal.Owner owner, String here) {
        String kind = owner.group() ? "group" : "user";
        String number = Integer.toUnsignedString(owner.number());
        journal.write(Message.OTHER_OWNER.line(kind, number, owner.name(), here), 0);
    }

    @Override
    public void note(String sentence) {
        journal.trace("replication: " + sentence, 0);
    }

    @Override
    public void warn(String sentence) {
        journal.write(Message.PRINT_EVENT.line(sentence).from("reintegre"), 0);
    }

    @Override
    public String path(int directory) {
        return served.path(directory).toString();
    }
}
