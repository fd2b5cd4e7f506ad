package safekit.node.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import safekit.core.config.cluster.ClusterReader;
import safekit.core.config.module.service.Mode;
import safekit.core.diagnostics.message.CommandLogLine;
import safekit.core.ha.farm.MemberTable;

/** The cluster membership of one safeadmin. */
final class TestMember implements AutoCloseable {
    private static final AtomicLong INCARNATIONS = new AtomicLong(1000);

    final String name;
    final List<String> events = new CopyOnWriteArrayList<>();
    final ClusterMembers members;

    final AtomicInteger viewChanges = new AtomicInteger();

    /** The running modules that cannot use the cluster yet. */
    volatile Set<String> behind = Set.of();

    TestMember(int node) {
        this(node, () -> INCARNATIONS.incrementAndGet() << 16);
    }

    TestMember(int node, ClusterMembers.IncarnationSource incarnations) {
        name = "node" + node;
        members = new ClusterMembers(incarnations, new RecordingCallbacks());
    }

    private final class RecordingCallbacks implements ClusterMembers.Callbacks {
        @Override
        public void logEvent(CommandLogLine line) {
            events.add(line.text());
        }

        @Override
        public void onViewChanged() {
            viewChanges.incrementAndGet();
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

    /** Joins the cluster and publishes a module with this id. */
    TestMember join(String xml, byte @Nullable [] key, int module) throws IOException {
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
        return MemberTable.of(
                new MemberTable.Confinfo(name, signature, 99, false),
                List.of(new MemberTable.Module("web", Mode.FARM, module, 98, signature)),
                Map.of(),
                Map.of());
    }

    /** Whether this node has exactly these tables of other nodes. */
    boolean hasTables(MemberTable... tables) {
        return members.others().equals(List.of(tables));
    }

    @Override
    public void close() {
        members.close();
    }
}
