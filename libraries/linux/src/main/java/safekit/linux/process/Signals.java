package safekit.linux.process;

import java.io.IOException;
import safekit.linux.sys.CallFailed;
import safekit.linux.sys.ColdCall;
import safekit.linux.sys.Errno;

/** Sends signals to single processes. */
public final class Signals {
    /** SIGTERM: asks the process to end. */
    public static final int TERMINATE = 15;

    /** SIGKILL: ends the process. */
    public static final int KILL = 9;

    private static final ColdCall SEND = ColdCall.of("kill", 2);

    private Signals() {}

    /**
     * Sends the signal to this process, and to no other that may have its number by now. Returns
     * false when the process is gone.
     */
    public static boolean send(ProcessEntry process, int signal) throws IOException {
        ProcessEntry now = ProcessTable.byId(process.id());
        if (now == null || now.startTicks() != process.startTicks()) {
            return false;
        }
        try {
            SEND.run(process.id(), signal);
            return true;
        } catch (CallFailed failed) {
            if (failed.errno() == Errno.ESRCH) {
                return false;
            }
            throw new IOException("signal to process " + process.id(), failed);
        }
    }
}
