package safekit.core.ha.generation;

import java.util.ArrayList;
import java.util.List;
import safekit.core.base.Check;

/**
 * A builder for a modified copy of a {@link GenerationRecord}. Only this class knows the order of
 * the record's components.
 */
final class GenerationDraft {
    private final GenerationRecord from;
    private long id;
    private long base;
    private List<Long> offered;
    private List<Long> history;
    private Standing standing;
    private boolean consistent;
    private boolean logValid;
    private Logs logs;
    private PairRole lastRole;
    private PairRole roleAtLastStop;
    private String peer;
    private long directories;
    private long anchor;
    private Boot boot;
    private SyncPolicy policy;
    private long steps;
    private long peerSteps;
    private StoredProtection protection;

    GenerationDraft(GenerationRecord t) {
        from = t;
        id = t.id();
        base = t.base();
        offered = t.offered();
        history = t.history();
        standing = t.standing();
        consistent = t.consistent();
        logValid = t.logValid();
        logs = t.logs();
        lastRole = t.lastRole();
        roleAtLastStop = t.roleAtLastStop();
        peer = t.peer();
        directories = t.directories();
        anchor = t.anchor();
        boot = t.boot();
        policy = t.policy();
        steps = t.steps();
        peerSteps = t.peerSteps();
        protection = t.protection();
    }

    GenerationDraft id(long value) {
        Check.that(value != 0, "an id is not 0");
        id = value;
        return this;
    }

    GenerationDraft base(long value) {
        base = value;
        return this;
    }

    GenerationDraft offered(List<Long> value) {
        offered = value;
        return this;
    }

    GenerationDraft history(List<Long> value) {
        history = value;
        return this;
    }

    void remember(long oldBase) {
        if (oldBase == 0) {
            return;
        }
        var all = new ArrayList<>(history);
        all.add(oldBase);
        while (all.size() > GenerationRecord.HISTORY_MAX) {
            all.removeFirst();
        }
        history = all;
    }

    GenerationDraft standing(Standing value) {
        standing = value;
        return this;
    }

    GenerationDraft consistent(boolean value) {
        consistent = value;
        return this;
    }

    GenerationDraft logValid(boolean value) {
        logValid = value;
        return this;
    }

    GenerationDraft logs(Logs value) {
        logs = value;
        return this;
    }

    GenerationDraft lastRole(PairRole value) {
        lastRole = value;
        return this;
    }

    GenerationDraft roleAtLastStop(PairRole value) {
        roleAtLastStop = value;
        return this;
    }

    GenerationDraft peer(String value) {
        peer = value;
        return this;
    }

    GenerationDraft directories(long value) {
        directories = value;
        return this;
    }

    GenerationDraft anchor(long value) {
        anchor = value;
        return this;
    }

    GenerationDraft boot(Boot value) {
        boot = value;
        return this;
    }

    GenerationDraft policy(SyncPolicy value) {
        policy = value;
        return this;
    }

    GenerationDraft steps(long value) {
        steps = value;
        return this;
    }

    GenerationDraft peerSteps(long value) {
        peerSteps = value;
        return this;
    }

    GenerationDraft protection(StoredProtection value) {
        protection = value;
        return this;
    }

    GenerationRecord done() {
        var changed =
                new GenerationRecord(
                        id,
                        base,
                        offered,
                        history,
                        standing,
                        consistent,
                        logValid,
                        logs,
                        lastRole,
                        roleAtLastStop,
                        peer,
                        directories,
                        anchor,
                        boot,
                        policy,
                        steps,
                        peerSteps,
                        protection);
        return changed.equals(from) ? from : changed;
    }
}
