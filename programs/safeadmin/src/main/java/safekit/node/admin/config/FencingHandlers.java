package safekit.node.admin.config;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.FencingOperations;
import safekit.api.config.FenceAgents;
import safekit.core.config.Finding;
import safekit.core.config.Parsed;
import safekit.core.config.module.ModuleReader;
import safekit.core.config.module.network.Fencing;
import safekit.core.config.xml.XmlBytes;
import safekit.linux.concurrent.Interrupts;
import safekit.node.admin.config.local.FenceDevices;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.fencing.FenceAgent;
import safekit.node.fencing.FenceDevice;
import safekit.node.fencing.SecretFile;

/** Prepares and tests fence devices before their configuration is applied. */
record FencingHandlers(DaemonContext context) {
    private static final String FILE = "userconfig.xml";

    /** Outside SAFE and SAFEVAR, whose files are copied into packages and snapshots. */
    private static final Path SECRETS = Path.of("/etc/fencing");

    void register(Handlers handlers) {
        handlers.add(FencingOperations.AGENTS, FencingHandlers::agents);
        handlers.addAction(FencingOperations.SECRET, FencingHandlers::storeSecret);
        handlers.addAction(FencingOperations.TEST, this::test);
    }

    private static FenceAgents agents(Call call) throws IOException, CommandFailed {
        List<String> installed = FenceAgent.installed();
        String agent = call.find(FencingOperations.AGENT);
        if (agent == null) {
            return new FenceAgents(installed, List.of());
        }
        if (!installed.contains(agent)) {
            throw new CommandFailed(
                            Code.NOT_FOUND, "the fence agent %s is not installed".formatted(agent))
                    .advise(
                            "install it with %s or %s",
                            "apt install fence-agents", "dnf install fence-agents-all");
        }
        var metadata = Interrupts.orFail("the fence agent", FenceAgent.find(agent)::metadata);
        return new FenceAgents(List.of(agent), metadata.settings());
    }

    private static void storeSecret(Call call) throws IOException, CommandFailed {
        String name = call.get(FencingOperations.NAME);
        if (!name.matches("[A-Za-z0-9][\\w.-]{0,199}")) {
            throw CommandFailed.invalid(
                            "'%s' is not a valid name for a secret file".formatted(name))
                    .advise("use letters, digits and the characters . _ -, without a directory");
        }
        Path file = SECRETS.resolve(name);
        SecretFile.write(file, call.get(FencingOperations.PASSWORD));
        call.step("Stored the secret in " + file);
    }

    /** The module need not be installed on this node if the request has the text. */
    private void test(Call call) throws IOException, CommandFailed {
        Path edited = context.home().module(Modules.valid(call.module())).userconfig();
        String xml = usable(XmlBytes.decode(FILE, Drafts.content(call, edited)), call);
        Fencing fencing = usable(ModuleReader.read(FILE, xml, call.environment()), call).fencing();
        String own = context.cluster().required().ownNode();
        List<String> peers =
                fencing == null
                        ? List.of()
                        : fencing.devices().stream()
                                .map(Fencing.Device::node)
                                .filter(node -> !node.equals(own))
                                .toList();
        if (fencing == null || peers.isEmpty()) {
            throw new CommandFailed(
                            Code.INVALID_CONFIGURATION,
                            call.module() + " has no fence device for the other node")
                    .advise("add <fencing> with a <device> for each node to " + edited);
        }
        report(FenceDevices.check(FILE, fencing, own), call);
        for (String peer : peers) {
            query(new FenceDevice(fencing, peer), own, call);
        }
    }

    private static <T> T usable(Parsed<T> parsed, Call call) throws CommandFailed {
        report(parsed.findings().stream().filter(Finding::isError).toList(), call);
        return parsed.usable();
    }

    private static void report(List<Finding> findings, Call call) throws CommandFailed {
        findings.forEach(each -> call.warn(each.text()));
        if (findings.stream().anyMatch(Finding::isError)) {
            throw new CommandFailed(Code.INVALID_CONFIGURATION, "the fence device was not tested")
                    .because(FILE + " has errors")
                    .advise("correct them and test again");
        }
    }

    private static void query(FenceDevice device, String own, Call call)
            throws InterruptedIOException, CommandFailed {
        String peer = device.node();
        FenceDevice.Power power;
        try {
            power = Interrupts.orFail("the fence agent", device::status);
        } catch (InterruptedIOException interrupted) {
            throw interrupted; // Not a failure of the device.
        } catch (IOException failed) {
            throw new CommandFailed(
                            Code.FAILED,
                            "%s cannot query the fence device of %s".formatted(own, peer))
                    .because(String.valueOf(failed.getMessage()))
                    .advise("check the device's address and credentials, and test again");
        }
        if (power == FenceDevice.Power.OFF) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the fence device reports that %s is off".formatted(peer))
                    .advise(
                            "if that node is running, the device controls another machine: correct its parameters");
        }
        call.step("%s can query the fence device of %s".formatted(own, peer));
    }
}
