package safekit.lab.host;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host for clients: a network namespace with a cable to the first lan, and nothing of the
 * product.
 */
public final class ClientHost {
    private static final Pattern RECEIVED = Pattern.compile(" (\\d+) received");
    private static final int FIRST_EXTRA_HOST = 110;
    private static final int MAX_ADDRESSES = 80;

    private final NetworkNamespace network;
    private final Lan lan;
    private final List<InetAddress> addresses = new ArrayList<>();

    ClientHost(NetworkNamespace network, Lan lan) {
        this.network = network;
        this.lan = lan;
    }

    /**
     * Gives the client this many addresses, at most 80. Servers take each of them for another
     * client.
     */
    public List<InetAddress> addresses(int count) {
        if (count > MAX_ADDRESSES) {
            throw new IllegalArgumentException(
                    "a client has " + MAX_ADDRESSES + " addresses at most");
        }
        while (addresses.size() < count) {
            String next = lan.address(FIRST_EXTRA_HOST + addresses.size());
            network.ip("addr add " + next + "/32 dev " + lan.hostInterface());
            addresses.add(literal(next));
        }
        return List.copyOf(addresses.subList(0, count));
    }

    private static InetAddress literal(String address) {
        try {
            return InetAddress.getByName(address);
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The network in which code and commands of the client run. */
    public NetworkNamespace network() {
        return network;
    }

    /** Runs a command on the client. */
    public Outcome exec(String... command) {
        return network.exec(Duration.ofSeconds(30), command);
    }

    /** Whether one ping is answered within a second. */
    public boolean pings(String address) {
        return answers(address, 1) == 1;
    }

    /** Sends this many pings and counts those that are answered within a second. */
    public int answers(String address, int pings) {
        String output = exec("ping", "-i", "0.2", "-W", "1", "-c", "" + pings, address).out();
        Matcher received = RECEIVED.matcher(output);
        return received.find() ? Integer.parseInt(received.group(1)) : 0;
    }

    /** The hardware address that the client has learnt for an address; empty when it knows none. */
    public String neighbour(String address) {
        String[] words = exec("ip", "neigh", "show", address).out().split("\\s+", -1);
        for (int i = 0; i + 1 < words.length; i++) {
            if (words[i].equals("lladdr")) {
                return words[i + 1];
            }
        }
        return "";
    }
}
