package safekit.node.module.replication;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import safekit.core.diagnostics.message.Message;
import safekit.core.ha.generation.GenerationRecord;
import safekit.core.ha.mirror.Event;
import safekit.core.replication.volume.ImageDamage;
import safekit.core.replication.volume.ImageProblems;
import safekit.node.home.ModuleHome;
import safekit.node.module.report.Journal;
import safekit.node.problem.ProblemFile;
import safekit.node.script.ImageScript;

/**
 * Looks for damage in an image before it is mounted. Afterwards it would be too late: whatever the
 * kernel or e2fsck writes on the basis of a bad block is replicated to the good copy.
 *
 * @param machine takes the events for the state machine
 */
record ImageChecks(
        ModuleHome module,
        String node,
        Journal journal,
        Supplier<GenerationRecord> generation,
        Consumer<LongFunction<Event>> machine) {
    private static final String FULL_CHECK = "check-fully";

    /** Fails if the image is damaged. A copy that awaits a full comparison gets a full check. */
    void require(String directory, ImageGuard guard) throws IOException {
        run(generation.get().logValid() ? "check" : FULL_CHECK, directory, guard);
    }

    /** The same without a time limit, for an image that could not be mounted. */
    void requireFully(String directory, ImageGuard guard) throws IOException {
        run(FULL_CHECK, directory, guard);
    }

    private void run(String action, String directory, ImageGuard guard) throws IOException {
        var findings = new ArrayList<String>();
        Consumer<String> firstFinding =
                line -> {
                    if (findings.isEmpty() && ImageDamage.isShownBy(line)) {
                        findings.add(ImageDamage.describe(line));
                    }
                };
        String _ = new ImageScript(module.home(), directory).run(action, 0, firstFinding);
        // After a failed write, the findings are those of a journal that was replayed in part.
        if (findings.isEmpty() || guard.writeError() != 0) {
            return;
        }
        String finding = findings.getFirst();
        String text = "the image of %s is damaged (%s)".formatted(directory, finding);
        journal.ofTask(Message.PRINT_EVENT.line(text).from("heart"));
        machine.accept(Event.DamageFound::new);
        ProblemFile.damage(module)
                .write(List.of(new ImageProblems(module.name(), directory).damaged(finding, node)));
        throw new IOException(text);
    }

    /** The kernel has reported an error in a mounted image. */
    void suspect() {
        machine.accept(Event.DamageSuspected::new);
    }

    /** Ends the report, after a resync or when all images have passed their checks. */
    void forgetDamage() throws IOException {
        ProblemFile.damage(module).write(List.of());
    }
}
