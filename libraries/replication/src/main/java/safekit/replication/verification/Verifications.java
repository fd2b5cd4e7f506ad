package safekit.replication.verification;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.wire.Signal;
import safekit.linux.concurrent.Threads;
import safekit.replication.primary.Sender;
import safekit.replication.resync.Cancelled;
import safekit.replication.resync.StepRunner;
import safekit.replication.secondary.VerificationResults;
import safekit.replication.settings.ReplicationSettings;
import safekit.replication.settings.Report;
import safekit.replication.settings.ResyncSettings;
import safekit.replication.stream.Encoding;
import safekit.replication.stream.Link;
import safekit.replication.tree.FailureMessages;
import safekit.replication.tree.TreeAccess;

/**
 * Starts verifications of this module ({@code safekit rfsverify}). The secondary asks for one, and
 * the primary does it. Thread-safe.
 */
public final class Verifications {
    private final Sender sender;
    private final TreeAccess tree;
    private final ReplicationSettings settings;
    private final Report report;
    private final VerificationResults found = new VerificationResults();

    /** The verification that runs on this primary, or null; guarded by the sender's lock. */
    private @Nullable Verifier running;

    public Verifications(
            Sender sender, TreeAccess tree, ReplicationSettings settings, Report report) {
        this.sender = sender;
        this.tree = tree;
        this.settings = settings;
        this.report = report;
    }

    /** What the secondary found. */
    public VerificationResults results() {
        return found;
    }

    /**
     * Asks the primary for a verification, on the secondary. Returns why that is not possible, or
     * an empty text.
     *
     * @param session in which this node follows the primary, 0 = none
     */
    public String request(@Nullable Link link, long session, boolean slow) {
        if (session == 0 || link == null) {
            return "this node is not connected to a primary";
        }
        long number = found.begin(slow);
        if (number == 0) {
            return "a verification is running already";
        }
        var request = new Signal.Verify(slow ? number | Signal.Verify.SLOW : number);
        link.put(request.type(), session, 0, Encoding.of(request));
        return "";
    }

    /** Called on the primary when the secondary asks for a verification. */
    public void requested(long number) {
        sender.lock.lock();
        try {
            long session = sender.session();
            if (!sender.isReplicating() || sender.known.isResyncing() || running != null) {
                sender.put(new Signal.Verified(number, 0, 0, "the primary cannot compare now"));
                return;
            }
            ResyncSettings how = settings.copy();
            var steps = new StepRunner(sender, session, how.timeoutNanos());
            var verifier = new Verifier(sender, tree, steps, how);
            running = verifier;
            Threads.start("replication verifies", () -> run(verifier, number));
        } finally {
            sender.lock.unlock();
        }
    }

    private void run(Verifier verifier, long number) {
        Signal.Verified result;
        try {
            result = verifier.run(number);
        } catch (Cancelled over) {
            result = new Signal.Verified(number, 0, 0, "the session is over");
        } catch (IOException failed) {
            String why = new FailureMessages(tree, report::path).of(failed);
            report.note("the verification failed: " + why);
            result = new Signal.Verified(number, 0, 0, "the primary: " + why);
        } catch (RuntimeException
                | Error bug) { // A failed verification must not stop the application.
            report.note("the verification failed: " + trace(bug));
            result = new Signal.Verified(number, 0, 0, "the primary failed: " + bug);
        }
        Signal.Verified outcome = result;
        sender.locked(() -> {
            running = null;
            sender.put(outcome);
        });
    }

    private static String trace(Throwable bug) {
        var text = new StringWriter();
        bug.printStackTrace(new PrintWriter(text, true));
        return text.toString();
    }

    /**
     * Called on the primary when the secondary has compared something. The caller holds the
     * sender's lock.
     */
    public void answered(Signal.Differences answer) {
        Verifier verifier = running;
        if (verifier != null) {
            verifier.answered(answer);
        }
    }

    /** Called on the secondary when the primary has compared everything. */
    public void verified(Signal.Verified outcome) {
        found.done(
                outcome.number() & ~Signal.Verify.SLOW,
                outcome.files(),
                outcome.bytes(),
                outcome.problem());
    }
}
