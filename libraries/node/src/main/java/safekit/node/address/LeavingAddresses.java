package safekit.node.address;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import safekit.node.home.Home;

/**
 * The addresses that this node is about to give to its imported server. Until then they are the
 * node's own, although a module has one of them as its virtual IP address.
 */
public record LeavingAddresses(Home home) {
    /** The files of the script {@code node-address}. */
    public Path directory() {
        return home.var().resolve("node-address");
    }

    /** Its lines have an interface, the old address, the new one and the prefix length. */
    public Path moves() {
        return directory().resolve("moves");
    }

    /** Empty if no address is leaving. */
    public List<String> lines() throws IOException {
        try {
            return Files.readAllLines(moves());
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    public List<InetAddress> all() throws IOException {
        return lines().stream().map(line -> InetAddress.ofLiteral(line.split(" ", 3)[1])).toList();
    }
}
