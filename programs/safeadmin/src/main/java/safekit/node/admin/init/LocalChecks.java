package safekit.node.admin.init;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.IpAddress;
import safekit.core.config.init.TypedAnswers.VirtualIp;
import safekit.core.config.module.OtherModule;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.diagnostics.message.CommandText;
import safekit.linux.mount.Machine;
import safekit.linux.net.AddressProbe;
import safekit.linux.process.Program;
import safekit.node.admin.config.local.NewDirectory;
import safekit.node.admin.platform.module.ModuleContexts;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.Requirements;
import safekit.node.cluster.OwnNode;

/** Checks whether the answers to {@code init}, given on any node, fit on this node. */
public record LocalChecks(Modules modules) {
    private static final Duration PROBE = Duration.ofSeconds(1);
    private static final Duration SYSTEMCTL_TIMEOUT = Duration.ofSeconds(30);

    public void checkName(String name) throws IOException, CommandFailed {
        if (modules.isInstalled(name) && Files.exists(modules.home(name).pendingImport())) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the module %s exists, and its import has not finished".formatted(name))
                    .advise("complete it with %s", "safekit module start -m " + name);
        }
        if (modules.isInstalled(name)) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    ("the module %1$s exists and stays as it is: choose another name, or edit %2$s and"
                                    + " run safekit -H NODES -E %1$s")
                            .formatted(name, modules.required(name).userconfig()));
        }
    }

    /**
     * Fails unless the address is free, and in a subnet of this machine or given its interface.
     *
     * @param adopted whether it may be in use, because the source of an import gives it up
     */
    public void checkAddress(String answer, boolean adopted) throws IOException, CommandFailed {
        VirtualIp vip = VirtualIp.parse(answer);
        String text = vip.address();
        IpAddress address = IpAddress.parse(text);
        if (address == null) {
            throw CommandFailed.invalid("'%s' is not an IP address".formatted(text));
        }
        List<LocalAddress> own = OwnNode.localAddresses();
        LocalAddress near = neighbour(address, vip.interfaceName(), own);
        refuseReserved(
                address, near.subnetContains(address) ? near.prefixLength() : address.bits());
        if (adopted) {
            return;
        }
        boolean mine = own.stream().anyMatch(each -> each.address().equals(address));
        var target = new AddressProbe.Target(near.interfaceName(), InetAddress.getByName(text));
        AddressProbe.Answer found = AddressProbe.ask(List.of(target), List.of(), PROBE);
        if (mine || found instanceof AddressProbe.Taken) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    "%s is not free: %s has it"
                            .formatted(text, mine ? "this node" : "another machine"));
        }
    }

    /** Refuses addresses that no machine answers for, and that are not free all the same. */
    private void refuseReserved(IpAddress address, int prefix) throws IOException, CommandFailed {
        boolean pointToPoint = prefix >= address.bits() - 1;
        boolean network = address.equals(address.network(prefix));
        if (!pointToPoint && (network || address.isBroadcast(prefix))) {
            throw CommandFailed.invalid(
                    "%s is the %s address of %s/%d: choose an unused host address"
                            .formatted(
                                    address,
                                    network ? "network" : "broadcast",
                                    address.network(prefix),
                                    prefix));
        }
        for (OtherModule other : ModuleContexts.others(modules, "")) {
            if (other.virtualAddresses().stream()
                    .anyMatch(each -> address.equals(each.literal()))) {
                throw new CommandFailed(
                        Code.CONFLICT,
                        "%s is not free: it is the virtual IP address of the module %s"
                                .formatted(address, other.name()));
            }
        }
    }

    /** This node's address on the interface that will get the virtual IP address. */
    private static LocalAddress neighbour(
            IpAddress address, @Nullable String interfaceName, List<LocalAddress> own)
            throws CommandFailed {
        List<LocalAddress> usable =
                own.stream()
                        .filter(each -> !each.interfaceName().equals("lo"))
                        .filter(each -> each.address().isSix() == address.isSix())
                        .filter(each ->
                                interfaceName == null || interfaceName.equals(each.interfaceName()))
                        .toList();
        for (LocalAddress each : usable) {
            if (each.subnetContains(address)) {
                return each;
            }
        }
        if (interfaceName == null) {
            throw CommandFailed.invalid(
                    ("%1$s is in no network of this node, which has %2$s. If your provider or"
                                    + " router delivers it to the nodes, add its interface: %1$s%%INTERFACE")
                            .formatted(address, networks(own)));
        }
        if (usable.isEmpty()) {
            throw new CommandFailed(
                    Code.NOT_FOUND,
                    "this node has no interface '%s' with an %s address: it has %s"
                            .formatted(
                                    interfaceName,
                                    address.isSix() ? "IPv6" : "IPv4",
                                    networks(own)));
        }
        return usable.getFirst();
    }

    private static String networks(List<LocalAddress> own) {
        var text = new StringJoiner(", ");
        for (LocalAddress each : own) {
            if (!each.interfaceName().equals("lo")) {
                text.add(
                        each.address() + "/" + each.prefixLength() + " on " + each.interfaceName());
            }
        }
        return text.toString();
    }

    /**
     * @param makes whether the directory may be missing, because {@code init} makes it
     */
    public void checkDirectory(String text, boolean makes) throws IOException, CommandFailed {
        Path directory = Path.of(text);
        if (!directory.isAbsolute()) {
            throw CommandFailed.invalid("'%s' is not a path that begins with /".formatted(text));
        }
        if (!Files.isDirectory(directory) && !(makes && Files.notExists(directory))) {
            throw new CommandFailed(
                    Code.NOT_FOUND,
                    "there is no directory %s: mkdir -p %s"
                            .formatted(directory, CommandText.shellWord(text)));
        }
        NewDirectory.check(modules, directory);
    }

    public static void checkImages() throws CommandFailed {
        Machine.Lack lack = Requirements.lackForImages();
        if (lack != null) {
            throw new CommandFailed(
                    Code.FAILED,
                    "the module stores its files in an image, but %s: %s"
                            .formatted(lack.what(), lack.howToCorrect()));
        }
    }

    public void checkService(String service) throws IOException, CommandFailed {
        String owner = ModuleContexts.ownerOf(modules, service, "");
        if (owner != null) {
            throw new CommandFailed(
                    Code.CONFLICT,
                    "the service %1$s belongs to the module %2$s: use another service, or first remove this one from %2$s"
                            .formatted(service, owner));
        }
        Program.Result unit = Program.of("systemctl", "cat", "--", service).run(SYSTEMCTL_TIMEOUT);
        if (unit.killed()) {
            throw new CommandFailed(
                    Code.TIMEOUT,
                    "systemctl cat %s did not answer within %d s"
                            .formatted(service, SYSTEMCTL_TIMEOUT.toSeconds()));
        }
        if (!unit.succeeded()) {
            throw new CommandFailed(
                    Code.NOT_FOUND,
                    "systemd has no service '%s': systemctl list-unit-files --type=service lists all"
                            .formatted(service));
        }
    }
}
