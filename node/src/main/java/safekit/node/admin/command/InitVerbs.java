package safekit.node.admin.command;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.core.config.IpAddress;
import safekit.core.config.module.OtherModule;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.message.CommandText;
import safekit.linux.net.AddressProbe;
import safekit.node.admin.install.FreedDirectories;
import safekit.node.admin.install.ModuleContexts;
import safekit.node.admin.install.Modules;
import safekit.node.admin.install.NewDirectory;
import safekit.node.cluster.OwnNode;
import safekit.node.disk.FileCounter;
import safekit.node.home.Home;
import safekit.node.local.Answer;

/**
 * This node's part of {@code init}, which asks each node of the new module whether the answers of
 * the administrator fit there.
 */
public final class InitVerbs {
    private static final Duration PROBE = Duration.ofSeconds(1);
    private static final Duration SYSTEMCTL_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(10);

    private final Home home;
    private final Modules modules;

    public InitVerbs(Home home, Modules modules) {
        this.home = home;
        this.modules = modules;
    }

    public void register(Commands commands) {
        commands.look("init check", this::check);
        commands.look("init data", this::data);
        commands.modify("init directory", this::directory);
    }

    /** Fails when one of the answers that are given does not fit on this node. */
    private void check(Invocation call, Answer answer) throws IOException, CommandFailed {
        if (call.has("module")) {
            checkName(Modules.valid(call.module()));
        }
        if (call.has("ip")) {
            checkAddress(call.text("ip"));
        }
        if (call.has("directory")) {
            checkDirectory(call.text("directory"), call.has("makes"));
        }
        for (String service : call.text("services").split(",", -1)) {
            if (!service.isBlank()) {
                checkService(service.strip());
            }
        }
    }

    private void checkName(String name) throws IOException, CommandFailed {
        if (modules.isInstalled(name)) {
            throw new CommandFailed(
                    ("the module %1$s exists and stays as it is: choose another name, or edit %2$s and"
                                    + " run safekit -H NODES -E %1$s")
                            .formatted(name, modules.required(name).userconfig()));
        }
    }

    /** Fails unless the address is free and lies in a network of this machine. */
    private void checkAddress(String text) throws IOException, CommandFailed {
        IpAddress address = IpAddress.parse(text);
        if (address == null) {
            throw new CommandFailed("'%s' is no IP address".formatted(text));
        }
        List<LocalAddress> own = OwnNode.localAddresses();
        LocalAddress near =
                own.stream()
                        .filter(each -> !each.interfaceName().equals("lo"))
                        .filter(each -> each.address().bits() == address.bits())
                        .filter(each -> isNear(each, address))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new CommandFailed(
                                                "%s is in no network of this node, which has %s"
                                                        .formatted(text, networks(own))));
        refuseReserved(address, near.prefixLength());
        boolean mine = own.stream().anyMatch(each -> each.address().equals(address));
        var target = new AddressProbe.Target(near.interfaceName(), InetAddress.getByName(text));
        AddressProbe.Answer found = AddressProbe.ask(List.of(target), List.of(), PROBE);
        if (mine || found instanceof AddressProbe.Taken) {
            throw new CommandFailed(
                    "%s is not free: %s has it"
                            .formatted(text, mine ? "this node" : "another machine"));
        }
    }

    /** Refuses addresses that no machine answers for, and that are not free all the same. */
    private void refuseReserved(IpAddress address, int prefix) throws IOException, CommandFailed {
        boolean pointToPoint = prefix >= address.bits() - 1;
        boolean network = address.equals(address.network(prefix));
        if (!pointToPoint && (network || address.isBroadcast(prefix))) {
            throw new CommandFailed(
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
                        "%s is not free: it is the virtual IP address of the module %s"
                                .formatted(address, other.name()));
            }
        }
    }

    private static boolean isNear(LocalAddress own, IpAddress address) {
        int prefix = own.prefixLength();
        return own.address().network(prefix).equals(address.network(prefix));
    }

    private static String networks(List<LocalAddress> own) {
        return String.join(
                ", ",
                own.stream()
                        .filter(each -> !each.interfaceName().equals("lo"))
                        .map(each -> each.address() + "/" + each.prefixLength())
                        .toList());
    }

    /**
     * @param makes whether the directory may be missing, because {@code init} makes it
     */
    private void checkDirectory(String text, boolean makes) throws IOException, CommandFailed {
        Path directory = Path.of(text);
        if (!directory.isAbsolute()) {
            throw new CommandFailed("'%s' is no path that begins with /".formatted(text));
        }
        if (!Files.isDirectory(directory) && !(makes && Files.notExists(directory))) {
            throw new CommandFailed(
                    "there is no directory %s: mkdir -p %s"
                            .formatted(directory, CommandText.shellWord(text)));
        }
        NewDirectory.check(home, modules, directory);
    }

    private static void checkService(String service) throws IOException, CommandFailed {
        Process asked =
                new ProcessBuilder("systemctl", "cat", "--", service)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        try {
            if (!asked.waitFor(SYSTEMCTL_TIMEOUT)) {
                asked.destroyForcibly();
                throw new CommandFailed(
                        "systemctl cat %s did not answer within %d s"
                                .formatted(service, SYSTEMCTL_TIMEOUT.toSeconds()));
            }
            if (asked.exitValue() != 0) {
                throw new CommandFailed(
                        "systemd has no service '%s': systemctl list-unit-files --type=service"
                                        .formatted(service)
                                + " lists all");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Prints what this node has in the replicated directories of a module. */
    private void data(Invocation call, Answer answer) throws IOException, CommandFailed {
        String module = modules.requiredActive(call.module()).name();
        List<Path> directories = FreedDirectories.of(modules.active(module));
        answer.line(FileCounter.count(directories, COUNT_TIMEOUT).print());
    }

    /** Makes the directory that is to be replicated, if this node does not have it. */
    private void directory(Invocation call, Answer answer) throws IOException, CommandFailed {
        Path directory = Path.of(call.required("directory"));
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            answer.line("made the directory " + directory);
        }
    }
}
