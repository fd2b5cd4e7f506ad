package safekit.core.ha.balance;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;
import safekit.core.config.IpAddress;
import safekit.core.config.module.address.Group;
import safekit.core.ha.farm.BucketHash;
import safekit.core.ha.farm.Buckets;

/** Computes which node the rules of {@link Tables} choose for a client. Stateless. */
public final class Flows {
    private Flows() {}

    /** The owner of a TCP connection's bucket; {@link Buckets#NO_OWNER} if no rule matches. */
    static int owner(List<Plan> plans, IntFunction<Buckets> owners, PinnedConnection connection) {
        for (Plan plan : plans) {
            for (Plan.Rule rule : plan.rules()) {
                if (rule.matches(connection)) {
                    byte[] key =
                            rule.filter() == Group.Filter.ON_PORT
                                    ? bytes(connection.clientPort())
                                    : bytes(connection.client());
                    int bucket = BucketHash.bucket(key, plan.seed());
                    return owners.apply(rule.group()).owner(bucket);
                }
            }
        }
        return Buckets.NO_OWNER;
    }

    /** Whether this node answers the client's ARP requests; see {@link Plan#arpGroup}. */
    public static boolean answers(
            Plan plan, List<Buckets> owners, IpAddress address, IpAddress client) {
        int group = plan.arpGroup(address);
        return group >= 0
                && owners.get(group).owner(BucketHash.bucket(bytes(client), plan.seed()))
                        == plan.self();
    }

    private static byte[] bytes(int port) {
        return new byte[] {(byte) (port >>> 8), (byte) port};
    }

    private static byte[] bytes(IpAddress address) {
        return address.isSix()
                ? ByteBuffer.allocate(16).putLong(address.high()).putLong(address.low()).array()
                : ByteBuffer.allocate(4).putInt((int) address.low()).array();
    }
}
