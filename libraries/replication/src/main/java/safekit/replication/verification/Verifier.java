package safekit.replication.verification;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import safekit.core.protocol.wire.Signal;
import safekit.core.replication.FileId;
import safekit.core.replication.FileQueue;
import safekit.core.replication.Name;
import safekit.core.replication.Operation;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.Poll;
import safekit.replication.primary.ChangeLocks;
import safekit.replication.primary.Sender;
import safekit.replication.resync.Cancelled;
import safekit.replication.resync.DirectoryListing;
import safekit.replication.resync.PendingRequests;
import safekit.replication.resync.StepRunner;
import safekit.replication.settings.ResyncSettings;
import safekit.replication.tree.TreeAccess;

/**
 * Does a verification on the primary. It sends the attributes of each file and the hashes of its
 * data. Nothing of that can change while it is read, so both nodes examine the same moment of the
 * stream. What differs is compared once more before the secondary reports it. One thread runs it;
 * answers come on the thread that reads the stream.
 */
final class Verifier {
    private static final int NAMES_PER_PAGE = 16_384;
    private static final int BATCH_FILES = 16;
    private static final long POLL_NANOS = 1_000_000_000;

    // A slow verification works for about a tenth of the time.
    private static final Duration WORK = Duration.ofMillis(100);
    private static final Duration PAUSE = Duration.ofMillis(900);

    /** A name, and the position in its file from which on data is compared. */
    record Position(FileId directory, Optional<Name> name, FileId file, long offset) {}

    private final Sender sender;
    private final TreeAccess tree;
    private final StepRunner steps;
    private final PendingRequests requests;
    private final VerificationReader reader;
    private final FileQueue directories = new FileQueue();
    private Deadline nextPause = Deadline.never();
    private long files;
    private long bytes;

    Verifier(Sender sender, TreeAccess tree, StepRunner steps, ResyncSettings settings) {
        this.sender = sender;
        this.tree = tree;
        this.steps = steps;
        requests = new PendingRequests(settings.timeoutNanos());
        reader = new VerificationReader(tree, settings.zoneBytes());
    }

    /** Called when the secondary has compared something. The caller holds the sender's lock. */
    void answered(Signal.Differences answer) {
        requests.answered(answer);
    }

    /** Compares everything. Returns what to tell the secondary at the end. */
    Signal.Verified run(long number) throws IOException, Cancelled {
        if ((number & Signal.Verify.SLOW) != 0) {
            nextPause = Deadline.after(WORK);
        }
        for (int root = 0; root < tree.directories(); root++) {
            directories.add(FileId.root(root));
        }
        Optional<FileId> next = directories.takeLast();
        while (next.isPresent()) {
            directory(next.get());
            next = directories.takeLast();
        }
        return new Signal.Verified(number, files, bytes, "");
    }

    private void directory(FileId directory) throws IOException, Cancelled {
        var listing = new DirectoryListing(sender, tree, steps, directory, NAMES_PER_PAGE);
        sender.withLock(() -> sender.known.setNameListener(listing::nameCreated));
        try {
            boolean more = true;
            while (more) {
                more = part(directory, listing);
            }
        } finally {
            sender.withLock(() -> sender.known.setNameListener(_ -> {}));
        }
        compareFiles(List.of(new Position(directory, Optional.empty(), directory, 0)));
    }

    private boolean part(FileId directory, DirectoryListing listing) throws IOException, Cancelled {
        var positions = new ArrayList<Position>();
        var differs = new boolean[1];
        var range = new ArrayList<Optional<Name>>();
        boolean more =
                listing.next((from, to, names, nodes) -> {
                    range.add(Optional.ofNullable(from));
                    range.add(Optional.ofNullable(to));
                    names(directory, range, false, names, differs);
                    for (int i = 0; i < nodes.size(); i++) {
                        found(directory, names.get(i), nodes.get(i), positions);
                    }
                });
        awaitAnswers();
        if (differs[0]) {
            recheckNames(directory, range);
        }
        compareFiles(positions);
        return more;
    }

    private void found(
            FileId directory, Name name, TreeAccess.Node node, List<Position> positions) {
        if (node.directory()) {
            directories.add(node.id());
        } else {
            positions.add(new Position(directory, Optional.of(name), node.id(), 0));
            files++;
        }
    }

    /**
     * Sends a range of a directory's names for the secondary to compare; its answer sets {@code
     * differs}. The caller holds the lock.
     */
    private void names(
            FileId directory,
            List<Optional<Name>> range,
            boolean again,
            List<Name> names,
            boolean[] differs) {
        var operation =
                new Operation.VerifyNames(directory, range.get(0), range.get(1), again, names);
        requests.register(
                sender.sendInternal(operation), answer -> differs[0] = !bits(answer).isEmpty());
    }

    private static BitSet bits(Signal.Differences answer) {
        return BitSet.valueOf(answer.differing().toArray());
    }

    private void recheckNames(FileId directory, List<Optional<Name>> range)
            throws IOException, Cancelled {
        Name from = range.get(0).orElse(null);
        steps.readAndSend(
                List.of(ChangeLocks.Hold.names()),
                () -> reader.names(directory, from, range.get(1).orElse(null)),
                names -> {
                    var exact = List.of(range.get(0), Optional.ofNullable(names.end()));
                    names(directory, exact, true, names.names(), new boolean[1]);
                });
        awaitAnswers();
    }

    // ---- files

    private void compareFiles(List<Position> positions) throws IOException, Cancelled {
        var again = new ArrayList<Position>();
        for (int from = 0; from < positions.size(); from += BATCH_FILES) {
            var some = positions.subList(from, Math.min(positions.size(), from + BATCH_FILES));
            for (Position rest : compareZones(some, false, again)) {
                compareRest(rest, again);
            }
        }
        awaitAnswers();
        for (Position position : again) {
            compareZones(List.of(position), true, new ArrayList<>());
        }
        awaitAnswers();
    }

    /** Compares the rest of a large file, zone by zone. */
    private void compareRest(Position from, List<Position> differing)
            throws IOException, Cancelled {
        List<Position> rest = List.of(from);
        while (!rest.isEmpty()) {
            rest = compareZones(rest, false, differing);
        }
    }

    /** Compares one zone of each file. Returns where the longer files continue. */
    private List<Position> compareZones(
            List<Position> positions, boolean again, List<Position> differing)
            throws IOException, Cancelled {
        var holds = new ArrayList<ChangeLocks.Hold>();
        holds.add(ChangeLocks.Hold.names());
        positions.forEach(position -> holds.add(ChangeLocks.Hold.whole(position.file)));
        var rest = new ArrayList<Position>();
        awaitCapacity();
        steps.readAndSend(
                holds,
                () -> {
                    for (Position position : positions) {
                        sender.sendTimes(position.file);
                    }
                },
                () -> reader.read(positions, again),
                read -> {
                    for (VerificationReader.Read one : read) {
                        sendComparison(one, differing);
                        one.rest().ifPresent(rest::add);
                    }
                });
        return rest;
    }

    private void sendComparison(VerificationReader.Read read, List<Position> differing) {
        bytes += read.operation().again() ? 0 : read.bytes();
        requests.register(
                sender.sendInternal(read.operation()),
                answer -> {
                    if (!bits(answer).isEmpty()) {
                        differing.add(read.position());
                    }
                });
    }

    // ---- answers

    private void awaitCapacity() throws IOException, Cancelled {
        if (nextPause.hasPassed()) {
            awaitAnswers();
            Poll.pause(PAUSE);
            nextPause = Deadline.after(WORK);
        }
        await(requests::hasCapacity);
    }

    private void awaitAnswers() throws IOException, Cancelled {
        await(requests::allAnswered);
    }

    private void await(Poll.Condition<IOException> condition) throws IOException, Cancelled {
        sender.lock.lock();
        try {
            steps.checkActive(true);
            while (!condition.holds()) {
                boolean _ = sender.await(System.nanoTime() + POLL_NANOS);
                steps.checkActive(true);
            }
        } finally {
            sender.lock.unlock();
        }
    }
}
