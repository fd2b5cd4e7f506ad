package safekit.linux.net;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import safekit.linux.sys.CallFailed;

/**
 * Notices when anybody changes packet filters in the network namespace of the thread that opened
 * it. Only that thread may use it.
 */
public final class RuleChanges implements AutoCloseable {
    private static final int SUBSYSTEM = 10 << 8;
    private static final int GET_GENERATION = SUBSYSTEM | 16;
    private static final int HEADER = 4;
    private static final int GENERATION = 1;

    private final Netlink netlink;

    private RuleChanges(Netlink netlink) {
        this.netlink = netlink;
    }

    /** Opens the netlink socket through which {@link #count} asks the kernel. */
    public static RuleChanges open() throws IOException {
        return new RuleChanges(Netlink.netfilter());
    }

    /**
     * A number that stays the same as long as nobody touches any rule. Asking costs some
     * microseconds.
     */
    public int count() throws IOException {
        ByteBuffer any = ByteBuffer.allocate(HEADER).position(HEADER);
        ByteBuffer answer = netlink.ask("number of rule changes", GET_GENERATION, any);
        byte[] number = NetlinkAttributes.read(answer, HEADER).bytes(GENERATION);
        if (number == null || number.length < 4) {
            throw new IOException("the kernel does not report how often the rules changed");
        }
        return ByteBuffer.wrap(number).order(ByteOrder.BIG_ENDIAN).getInt();
    }

    @Override
    public void close() throws CallFailed {
        netlink.close();
    }
}
