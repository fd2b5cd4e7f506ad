package safekit.node.admin.replica.store;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.process.HeapLimit;
import safekit.node.admin.platform.operation.Json;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.setup.ActiveCluster;
import safekit.node.store.SqliteLibrary;
import safekit.replication.replica.Destination;
import safekit.replication.replica.ReplicaAddress;
import safekit.replication.replica.ReplicaReceiver;

/**
 * The process that receives one module's stream. It ends when safeadmin closes its input, or dies.
 */
public final class ReceiverMain {
    static final String READY = "ready";

    private static final System.Logger LOG = System.getLogger(ReceiverMain.class.getName());
    private static final AtomicReference<String> LAST_TRACE = new AtomicReference<>("");

    private ReceiverMain() {}

    /**
     * The arguments are SAFE and SAFEVAR, and the first line of the input is a {@link
     * Receivers.Order}. It prints {@link #READY} or an error.
     */
    public static void main(String[] arguments) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((_, bug) -> {
            LOG.log(System.Logger.Level.ERROR, "the replica's receiver has failed", bug);
            Runtime.getRuntime().halt(1);
        });
        HeapLimit.enforce();
        try {
            var input =
                    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            start(
                    Home.of(Path.of(arguments[0]), arguments[1]),
                    Json.read(
                            Receivers.Order.class,
                            Objects.requireNonNullElse(input.readLine(), "")));
            System.out.println(READY);
            input.transferTo(Writer.nullWriter());
        } catch (IOException e) {
            System.out.println(e.getMessage());
        }
        Runtime.getRuntime().halt(0);
    }

    private static void start(Home home, Receivers.Order order) throws IOException {
        ReplicaPlan plan = order.plan();
        Consumer<String> trace =
                text -> {
                    if (!text.equals(LAST_TRACE.getAndSet(text))) {
                        LOG.log(
                                System.Logger.Level.INFO,
                                "recovery points of {0}: {1}",
                                plan.module(),
                                text);
                    }
                };
        Destination destination;
        if (order.failback() == null) {
            destination = new PointDestination(StoreVolume.of(plan).open(), plan.module());
        } else {
            ModuleHome module = home.module(plan.module());
            SqliteLibrary.prepare(module.userVar().resolve("native"));
            destination = new ModuleDestination(module, order.failback(), order.discard(), trace);
        }
        var address = new InetSocketAddress(InetAddress.ofLiteral(order.address()), order.port());
        var _ =
                new ReplicaReceiver(
                        new ReplicaAddress(
                                plan.module(),
                                address,
                                ActiveCluster.read(home).keyOfReplica(plan.node())),
                        destination,
                        trace);
    }
}
