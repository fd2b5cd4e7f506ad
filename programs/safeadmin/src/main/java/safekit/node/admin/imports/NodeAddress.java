package safekit.node.admin.imports;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.IpAddress;
import safekit.core.config.init.TemplateDeclaration.ImportKind;
import safekit.core.imports.CopyList;
import safekit.core.imports.ServerNetwork;
import safekit.core.imports.ServerNetwork.Move;
import safekit.core.imports.ServerPlan;
import safekit.linux.file.DurableFile;
import safekit.linux.file.FileTree;
import safekit.linux.net.AddressProbe;
import safekit.linux.process.Program;
import safekit.node.address.LeavingAddresses;
import safekit.node.cluster.OwnNode;
import safekit.node.home.Home;

/** Runs the script {@code node-address}, which gives this node's addresses to its server. */
public record NodeAddress(Home home) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration PROBE = Duration.ofSeconds(1);

    private LeavingAddresses leaving() {
        return new LeavingAddresses(home);
    }

    /** Whether this node still has a virtual IP address as its own. */
    boolean has(String virtualIp) throws IOException {
        return IpAddress.parse(virtualIp) != null
                && leaving().all().contains(InetAddress.ofLiteral(virtualIp));
    }

    private boolean hasBegun(List<Move> moves) throws IOException {
        return leaving().lines().equals(moves.stream().map(Move::line).toList());
    }

    /** Why the node cannot get these addresses. An interrupted {@code init} may have added them. */
    List<String> objections(List<Move> moves) throws IOException {
        if (moves.isEmpty() || hasBegun(moves)) {
            return List.of();
        }
        if (!leaving().lines().isEmpty()) {
            return List.of(
                    "an earlier init has given this node a new address already. Name that in NODE_IP. It is the third word in "
                            + leaving().moves());
        }
        var objections = new ArrayList<String>();
        for (Move each : moves) {
            IpAddress next = each.next();
            int bits = each.old().prefixLength();
            var target =
                    new AddressProbe.Target(
                            each.old().interfaceName(), InetAddress.ofLiteral(next.toString()));
            if ((bits < next.bits() - 1
                            && (next.equals(next.network(bits)) || next.isBroadcast(bits)))
                    || OwnNode.localAddresses().stream().anyMatch(own -> own.address().equals(next))
                    || AddressProbe.ask(List.of(target), List.of(), PROBE)
                            instanceof AddressProbe.Taken) {
                objections.add(
                        "%s is not free. Choose another address for NODE_IP".formatted(next));
            }
        }
        return objections;
    }

    /**
     * Adds the new addresses beside the old ones.
     *
     * @param peers the addresses of the other nodes
     */
    public void add(ServerNetwork network, List<IpAddress> peers)
            throws IOException, CommandFailed {
        FileTree.createPrivateDirectory(leaving().directory());
        write("files", network.files());
        write("peers", peers.stream().map(IpAddress::toString).toList());
        write("moves", network.moves().stream().map(Move::line).toList());
        run("add");
    }

    private void write(String name, List<String> lines) throws IOException {
        DurableFile.write(leaving().directory().resolve(name), CopyList.text(lines));
    }

    /** Undoes {@link #add}. */
    public void remove() throws IOException, CommandFailed {
        if (Files.exists(leaving().moves())) {
            run("remove");
        }
    }

    void withdraw(String module) throws IOException, CommandFailed {
        run("withdraw", "/run/safekit-import-" + module);
    }

    /**
     * @param renames false if other applications may depend on the host name
     */
    void giveUp(String module, boolean renames) throws IOException, CommandFailed {
        // The first attempt may have renamed the node already.
        var name = leaving().directory().resolve("name");
        if (Files.notExists(leaving().moves())) {
            return;
        }
        if (Files.notExists(name)) {
            DurableFile.write(name, renames ? ServerPlan.nodeName(NodeTools.hostName()) : "");
        }
        run("finish", "/var/backups/safekit-" + module, Files.readString(name));
    }

    private void run(String action, String... more) throws IOException, CommandFailed {
        String script = Source.scripts(ImportKind.SERVER, home).resolve("node-address").toString();
        Program.Result result =
                NodeTools.program(List.of(script, action, leaving().directory().toString()))
                        .arguments(List.of(more))
                        .run(TIMEOUT);
        if (!result.succeeded()) {
            throw new CommandFailed(Code.FAILED, "the address of this node cannot be changed")
                    .because(NodeTools.reason(result));
        }
    }
}
