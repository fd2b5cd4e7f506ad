package safekit.node.check;

import java.io.IOException;

/** A question about something outside of this module. It may hold up its thread until its limit. */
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

    /** Asks the question. An exception counts as a failure, and its message is the reason. */
    Answer ask() throws IOException;
}
