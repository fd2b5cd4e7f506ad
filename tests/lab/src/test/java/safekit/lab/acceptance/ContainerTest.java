package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import safekit.lab.host.Await;
import safekit.lab.host.Outcome;
import safekit.lab.product.NotesModule;

/** In a container /sys is read-only, and nobody has mounted the control of FUSE connections. */
class ContainerTest extends OnTwoNodes {
    private static final String CONTROL = "/sys/fs/fuse/connections";

    ContainerTest() {
        super(NotesModule.quick());
    }

    @BeforeAll
    void systemFilesAreReadOnly() {
        pair.nodes()
                .forEach(node ->
                        node.sh("umount %s; mount -o remount,bind,ro /sys".formatted(CONTROL))
                                .orThrow());
    }

    @Test
    void a_hung_module_is_killed_and_comes_back() {
        pair.nodes().forEach(node -> node.order("config"));
        pair.paired();
        long hung = node1.moduleProcess();
        node1.host().hang(hung);
        Await.until("it is killed", PROGRESS, () -> !node1.host().processes().containsKey(hung));
        node1.becomes("SECOND Ready");
        node2.becomes("PRIM Ready");
        pair.becomesEqual();
    }

    /** Such containers have always served, so a missing control must not stop a module. */
    @Test
    void config_warns_when_hung_mounts_could_not_be_freed_and_the_module_runs() {
        pair.bothStopped();
        node1.order("config"); // Mounts the control.
        node1.sh("mount -o remount,bind,ro " + CONTROL).orThrow();
        try {
            Outcome warned = node1.attempt("config").orThrow();
            assertThat(warned.err())
                    .contains("warning: connections of FUSE mounts cannot be ended in " + CONTROL)
                    .contains("mount it writable, or give this container CAP_SYS_ADMIN");
            pair.paired();
        } finally {
            node1.sh("mount -o remount,bind,rw " + CONTROL).orThrow();
        }
    }
}
