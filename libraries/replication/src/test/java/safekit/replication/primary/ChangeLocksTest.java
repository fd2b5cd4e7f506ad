package safekit.replication.primary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import safekit.linux.fuse.Change;

class ChangeLocksTest {
    private final ChangeLocks changeLocks = new ChangeLocks();

    @Test
    void a_checkpoint_waits_for_the_changes_that_began_before_it_only() {
        ChangeLocks.PendingChange before = begun(Change.Kind.CREATE);
        long asked = changeLocks.begun();
        ChangeLocks.PendingChange after = begun(Change.Kind.CREATE);
        assertThat(changeLocks.endedUpTo(asked)).isFalse();
        changeLocks.end(before);
        assertThat(changeLocks.endedUpTo(asked)).isTrue();
        before = begun(Change.Kind.RENAME);
        assertThat(changeLocks.endedUpTo(asked)).isTrue();
        changeLocks.end(after);
        changeLocks.end(before);
        assertThat(changeLocks.isIdle()).isTrue();
    }

    private ChangeLocks.PendingChange begun(Change.Kind kind) {
        ChangeLocks.PendingChange one = changeLocks.of(new Change());
        one.kind = kind;
        changeLocks.begin(one);
        return one;
    }
}
