package safekit.linux.process;

import safekit.linux.sys.CallFailed;
import safekit.linux.sys.ColdCall;
import safekit.linux.sys.Errno;

/** Signals all processes of a group, which is named by the process id of its leader. */
final class ProcessGroup {
    private static final int ONLY_ASK = 0;
    private static final ColdCall KILL = ColdCall.of("kill", 2);

    private ProcessGroup() {}

    /** Sends SIGTERM. Returns false when there is no such group. */
    static boolean terminate(long leader) {
        return signal(leader, Signals.TERMINATE);
    }

    static void kill(long leader) {
        signal(leader, Signals.KILL);
    }

    /** Whether a process of the group is left, even if it is a zombie. */
    static boolean alive(long leader) {
        return signal(leader, ONLY_ASK);
    }

    private static boolean signal(long leader, int signal) {
        if (leader <= 1) {
            throw new IllegalArgumentException("no process group of a script: " + leader);
        }
        try {
            KILL.run(-leader, signal);
            return true;
        } catch (CallFailed failed) {
            if (failed.errno() == Errno.ESRCH) {
                return false;
            }
            throw new IllegalStateException("signal to group " + leader, failed);
        }
    }
}
