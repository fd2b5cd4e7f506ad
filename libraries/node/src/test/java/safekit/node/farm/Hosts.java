package safekit.node.farm;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import safekit.linux.sys.ColdCall;

/**
 * Hosts made of network namespaces on one bridge. Servers s1, s2 and so on have an eth0 with
 * 10.77.0.11 and fd77::11 and so on. The host c has many client addresses, 10.77.1.1 and fd77::1:1
 * and so on, and d has one of each family. A thread inside a host starts its own threads there,
 * too. Closing removes everything.
 */
public final class Hosts implements AutoCloseable {
    static final int CLIENTS = 60;

    private static final ColdCall OPEN = ColdCall.of("open", 2);
    private static final ColdCall SETNS = ColdCall.of("setns", 2);
    private static final ColdCall CLOSE = ColdCall.of("close", 1);
    private static final int NEW_NETWORK = 0x40000000;

    private final String prefix = "sk-farm-" + ProcessHandle.current().pid() + "-";
    private final List<String> namespaces = new ArrayList<>();

    public Hosts(int servers) throws IOException {
        add("sw");
        for (String bridge : List.of("br0", "br1")) {
            batch(
                    "sw",
                    List.of(
                            "link add " + bridge + " type bridge forward_delay 0",
                            "link set " + bridge + " up"));
        }
        for (int i = 1; i <= servers; i++) {
            host("s" + i, "02:77:00:00:00:1" + i, List.of("10.77.0.1" + i, "fd77::1" + i));
        }
        var clients = new ArrayList<String>();
        for (int i = 1; i <= CLIENTS; i++) {
            clients.add(client(i, false));
            clients.add(client(i, true));
        }
        host("c", "02:77:00:00:01:01", clients);
        host("d", "02:77:00:00:02:01", List.of("10.77.2.1", "fd77::2:1"));
    }

    static String client(int number, boolean ipv6) {
        return ipv6 ? "fd77::1:" + Integer.toHexString(number) : "10.77.1." + number;
    }

    private void host(String host, String mac, List<String> addresses) throws IOException {
        add(host);
        batch(host, List.of("link set lo up"));
        plug(host, mac, addresses);
    }

    /** Gives the host an eth0 with these addresses, and a cable to the switch. */
    void plug(String host, String mac, List<String> addresses) throws IOException {
        batch(
                "sw",
                List.of(
                        "link add p-" + host + " type veth peer name eth0 netns " + prefix + host,
                        "link set p-" + host + " master br0 up"));
        var lines = new ArrayList<String>();
        lines.add("link set eth0 address " + mac);
        for (String address : addresses) {
            boolean ipv6 = address.contains(":");
            lines.add("addr add " + address + (ipv6 ? "/64" : "/16") + " dev eth0" + nodad(ipv6));
        }
        lines.add("link set eth0 up");
        batch(host, lines);
    }

    private static String nodad(boolean ipv6) {
        return ipv6 ? " nodad" : "";
    }

    /** Unplugs the cable at the switch, or plugs it in. */
    void cable(String host, boolean connected) throws IOException {
        batch("sw", List.of("link set p-" + host + (connected ? " up" : " down")));
    }

    /** Connects the host to the switch br0, where all begin, or br1. */
    void move(String host, String bridge) throws IOException {
        batch("sw", List.of("link set p-" + host + " master " + bridge));
    }

    private void add(String host) throws IOException {
        command("", "ip", "netns", "add", prefix + host);
        namespaces.add(prefix + host);
    }

    /** Gives these lines to {@code ip -batch} inside a host. */
    void batch(String host, List<String> lines) throws IOException {
        command(String.join("\n", lines) + "\n", "ip", "-n", prefix + host, "-batch", "-");
    }

    /** Runs a command inside a host and returns what it prints. */
    String run(String host, String words) throws IOException {
        var command = new ArrayList<>(List.of("ip", "netns", "exec", prefix + host));
        command.addAll(List.of(words.split(" ", -1)));
        return command("", command.toArray(String[]::new));
    }

    /**
     * Drops matching packets on their way in or out, until the table {@code inet deaf} is deleted.
     */
    void drop(String host, String hook, String match) throws IOException {
        for (String rule :
                List.of(
                        "add table inet deaf",
                        "add chain inet deaf it { type filter hook " + hook + " priority 0 ; }",
                        "add rule inet deaf it " + match + " drop")) {
            run(host, "nft " + rule);
        }
    }

    private static String command(String input, String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var to = process.getOutputStream()) {
            to.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", command) + ": " + output);
        }
        return output;
    }

    /** Runs the action on a thread inside the host. */
    public <T> T in(String host, Callable<T> action) throws IOException {
        var task =
                new FutureTask<>(() -> {
                    enter(prefix + host);
                    return action.call();
                });
        Thread.ofPlatform().daemon().name("in " + host).start(task);
        try {
            return task.get();
        } catch (ExecutionException failed) {
            throw new IOException("in " + host, failed.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static void enter(String namespace) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long path = arena.allocateFrom("/run/netns/" + namespace).address();
            int descriptor = OPEN.run(path, 0x80000);
            SETNS.run(descriptor, NEW_NETWORK);
            CLOSE.run(descriptor);
        }
    }

    public static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + 120_000_000_000L;
        while (!condition.call()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("not within 120 s: " + what);
            }
            LockSupport.parkNanos(10_000_000);
        }
    }

    @Override
    public void close() throws IOException {
        for (String namespace : namespaces) {
            command("", "ip", "netns", "del", namespace);
        }
    }
}
