package safekit.node.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.ha.farm.MemberTable;

/** The part of one safeadmin that speaks with the cluster. */
final class TestMember implements AutoCloseable {
    private static final AtomicLong INCARNATIONS = new AtomicLong(1000);

    final String name;
    final List<String> events = new CopyOnWriteArrayList<>();
    final ClusterMembers members;

    /** How often {@link ClusterMembers} told that there is something new. */
    final AtomicInteger seen = new AtomicInteger();

    /** The modules that run here and cannot be in the cluster. */
    volatile Set<String> behind = Set.of();

    /** A member whose incarnations grow. */
    TestMember(int node) {
        this(node, () -> INCARNATIONS.incrementAndGet() << 16);
    }

    TestMember(int node, ClusterMembers.IncarnationSource numbers) {
        name = "node" + node;
        members = new ClusterMembers(numbers, new Here());
    }

    private final class Here implements ClusterMembers.Callbacks {
        @Override
        public void logEvent(CommandLogLine line) {
            events.add(line.text());
        }

        @Override
        public void onViewChanged() {
            seen.incrementAndGet();
        }

        @Override
        public String modulesDirectory() {
            return "/opt/safekit/modules";
        }

        @Override
        public Set<String> modulesBehind(String cluster) {
            return behind;
        }
    }

    /** Joins this cluster and tells the others of a module with this id. */
    TestMember in(String xml, byte @Nullable [] key, int module) throws IOException {
        members.apply(
                new Cluster(
                        ClusterReader.read("cluster.xml", xml).usable(),
                        name,
                        ClusterFiles.signature(xml, key),
                        new Cluster.Key(key)));
        members.publish(table(module));
        return this;
    }

    MemberTable table(int module) {
        String signature = "0123456789abcdef".repeat(4);
        return new MemberTable(
                new MemberTable.Confinfo(name, signature, 99, false),
                List.of(new MemberTable.Module("web", Mode.FARM, module, 98, signature)));
    }

    /** Whether this node knows exactly these tables of other nodes. */
    boolean knows(MemberTable... tables) {
        return members.others().equals(List.of(tables));
    }

    @Override
    public void close() {
        members.close();
    }
}
