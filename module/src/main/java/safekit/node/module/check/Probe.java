package safekit.node.module.check;

import java.io.IOException;

/**
 * Tests one thing outside of the module for a checker, such as a port, a host or an interface. A
 * test may block its thread until its time limit.
 */
interface Probe {
    Answer DOWN = new Answer(false, "", "");

    Answer UP = new Answer(true, "", "");

    /**
     * The answer to a probe.
     *
     * @param epoch the start that another module told; empty for all other probes
     * @param why the reason for a failure in a few words; may be empty
     */
    record Answer(boolean good, String epoch, String why) {
        static Answer down(String why) {
            return new Answer(false, "", why);
        }
    }

    /** Runs the test once. An exception counts as a failure, and its message is the reason. */
    Answer ask() throws IOException;
}
