package safekit.node.admin.config.local;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import safekit.core.config.Finding;
import safekit.core.config.Findings;
import safekit.core.config.module.network.Fencing;
import safekit.linux.concurrent.Interrupts;
import safekit.node.fencing.FenceAgent;
import safekit.node.fencing.SecretFile;

/**
 * Checks that this node can run the fence agent of its peer. The device is not contacted, and this
 * node's own device is left to the peer, which has the agent and the secrets for it.
 */
public final class FenceDevices {
    private FenceDevices() {}

    public static List<Finding> check(String file, Fencing fencing, String ownNode)
            throws InterruptedIOException {
        return Interrupts.orFail("a fence agent", () -> devices(file, fencing, ownNode));
    }

    private static List<Finding> devices(String file, Fencing fencing, String ownNode)
            throws InterruptedException {
        Findings findings = new Findings(file);
        if (fencing.device(ownNode) == null) {
            findings.error(
                    fencing.source().at(),
                    "<fencing> has no <device> for this node, " + ownNode,
                    "each node must be able to power off the other one",
                    "name the two nodes that run the module");
        }
        for (Fencing.Device device : fencing.devices()) {
            if (!device.node().equals(ownNode)) {
                agent(fencing, device, findings);
                device.parameters().stream()
                        .filter(each -> !each.file().isEmpty())
                        .forEach(each -> secret(each, findings));
            }
        }
        return findings.inReadingOrder();
    }

    private static void agent(Fencing fencing, Fencing.Device device, Findings findings)
            throws InterruptedException {
        String advice = "install it: apt install fence-agents, or dnf install fence-agents-all";
        try {
            FenceAgent agent = FenceAgent.find(device.agent());
            advice = "repair or replace the agent; try: %s -o metadata".formatted(agent.program());
            agent.metadata().check(fencing, device, findings);
        } catch (IOException unusable) {
            findings.error(
                    device.source().of("agent"),
                    String.valueOf(unusable.getMessage()),
                    "this node needs the agent to power off " + device.node(),
                    advice);
        }
    }

    private static void secret(Fencing.Parameter parameter, Findings findings) {
        Path file = Path.of(parameter.file());
        try {
            SecretFile.read(file);
            if (!SecretFile.isPrivate(file)) {
                findings.error(
                        parameter.source().of("file"),
                        "the secret file %s is accessible to other users than root".formatted(file),
                        "whoever reads it can power off a node",
                        "run: chown root %1$s && chmod 600 %1$s".formatted(file));
            }
        } catch (IOException unusable) {
            findings.error(
                    parameter.source().of("file"),
                    String.valueOf(unusable.getMessage()),
                    "it holds the parameter %s, and is not copied between the nodes"
                            .formatted(parameter.name()),
                    Files.exists(file)
                            ? "correct the file. To give the agent the path instead of the content, use value="
                            : "on this node, run: install -D -m 600 /dev/null %1$s && editor %1$s"
                                    .formatted(file));
        }
    }
}
