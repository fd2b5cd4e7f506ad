package safekit.node.admin.config.local;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.config.Finding;
import safekit.core.config.IpAddress;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.address.InterfaceConfig;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.application.ApplicationKind.Hook;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.risk.ConfigChange;
import safekit.core.config.risk.Risks;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Text;
import safekit.linux.concurrent.Threads;
import safekit.linux.net.AddressProbe;
import safekit.node.admin.config.archive.Template;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.ModuleContexts;
import safekit.node.cluster.OwnNode;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.home.ModuleHome;
import safekit.node.probe.Probe;
import safekit.node.script.Scripts;
import safekit.node.setup.ActiveConfig;

/**
 * Tries on this node what a configuration adds: services, virtual IP addresses and checkers. Runs
 * no script.
 */
public final class ChangeTrial {
    /** A neighbour answers within milliseconds, and a free address costs the whole wait. */
    private static final Duration ADDRESS_TIMEOUT = Duration.ofMillis(100);

    /** Shorter than another node waits for the result. */
    private static final int CHECKER_SECONDS = 10;

    private final DaemonContext context;
    private final String module;
    private final ConfigChange change;
    private final Risks risks;

    public ChangeTrial(
            DaemonContext context,
            String module,
            ModuleConfig next,
            boolean changesStartScripts,
            Language language)
            throws IOException, CommandFailed {
        this.context = context;
        this.module = module;
        change = new ConfigChange(context.modules().readable(module), next, changesStartScripts);
        risks = new Risks("userconfig.xml", context.cluster().required().ownNode(), language);
    }

    /** Whether the start scripts in this directory differ from the active ones. */
    public static boolean changesStartScripts(ModuleHome module, Path scripts) throws IOException {
        for (String name : ConfigChange.START_SCRIPTS) {
            Path next = Scripts.find(scripts, name);
            Path active = Scripts.find(module.userBin(), name);
            if (next != null && (active == null || Files.mismatch(active, next) >= 0)) {
                return true;
            }
        }
        return false;
    }

    /** Quick enough to run while the user types. */
    public List<Finding> servicesAndAddresses() throws IOException {
        var findings = new ArrayList<Finding>();
        for (ConfigChange.Service service : change.newServices()) {
            String owner =
                    service.managed()
                            ? ModuleContexts.ownerOf(context.modules(), service.name(), module)
                            : null;
            if (owner != null) {
                findings.add(risks.ownedService(service, owner));
            } else if (isUnknown(service.name())) {
                findings.add(risks.unknownService(service));
            }
        }
        if (!isNewImport()) {
            findings.addAll(
                    usedAddresses(each -> change.isNew(each) && !isConfiguredElsewhere(each)));
        }
        return findings;
    }

    /** Its source may still have the address. That is checked by init, and before the cutover. */
    private boolean isNewImport() throws IOException {
        return change.next().kind().calls(Hook.IMPORT)
                && !context.modules().isConfigured(module)
                && Template.importsIn(context.home().module(module).current());
    }

    /** Those of the selected virtual IP addresses that a machine has now. */
    public List<Finding> usedAddresses(Predicate<AddressConfig> selected) throws IOException {
        var findings = new ArrayList<Finding>();
        VirtualIp vip = change.next().vip();
        for (InterfaceConfig link : vip == null ? List.<InterfaceConfig>of() : vip.interfaces()) {
            for (AddressConfig address : link.addresses()) {
                String owner = selected.test(address) ? owner(address, link.name()) : null;
                if (owner != null) {
                    findings.add(risks.usedAddress(address, owner));
                }
            }
        }
        return findings;
    }

    private static boolean isUnknown(String name) {
        try {
            ResolvedService service = ResolvedService.of(Systemctl.SYSTEM, name);
            // A pattern has no units until they are loaded.
            return !service.units().isEmpty() && !service.exists();
        } catch (IOException noSystemd) {
            return false;
        }
    }

    /** The same module may be using the address on another node. */
    private boolean isConfiguredElsewhere(AddressConfig address) {
        return context.nodes().othersHaveAddress(module, address.address().host());
    }

    /** The machine that has the address; null if there is none, or the network cannot be asked. */
    private @Nullable String owner(AddressConfig virtual, String link) throws IOException {
        IpAddress address = OwnNode.resolve(virtual.address());
        if (address == null) {
            return null;
        }
        List<LocalAddress> own =
                ActiveConfig.ownAddresses().stream()
                        .filter(each -> !each.interfaceName().equals("lo"))
                        .toList();
        if (own.stream().anyMatch(each -> each.address().equals(address))) {
            return risks.node();
        }
        for (LocalAddress each : own) {
            if (link.isEmpty() ? each.subnetContains(address) : link.equals(each.interfaceName())) {
                var target =
                        new AddressProbe.Target(
                                each.interfaceName(), InetAddress.getByName(address.toString()));
                try {
                    return AddressProbe.owner(target, ADDRESS_TIMEOUT)
                                    instanceof AddressProbe.Taken taken
                            ? taken.by().toString()
                            : null;
                } catch (IOException linkDown) {
                    return null;
                }
            }
        }
        return null;
    }

    /**
     * Runs the probes in parallel.
     *
     * @param scripts the directory of the module's next scripts; null if they are on another node
     */
    public List<Finding> checkers(@Nullable Path scripts) throws IOException {
        List<Checker> checkers = change.checkersToTry(context.states().of(module).state());
        var answers = checkers.stream().map(each -> start(each, scripts)).toList();
        var findings = new ArrayList<Finding>();
        for (int index = 0; index < checkers.size(); index++) {
            Probe.Answer answer = answers.get(index).join();
            if (!answer.good()) {
                findings.add(risks.failedChecker(change, checkers.get(index), answer.why()));
            }
        }
        return findings;
    }

    private CompletableFuture<Probe.Answer> start(Checker checker, @Nullable Path scripts) {
        Probe probe =
                checker instanceof Checker.Custom custom
                        ? () -> canRun(custom, scripts) ? Probe.UP : Probe.DOWN
                        : Probe.of(checker, context.home().authorities());
        return Threads.supply("trial of " + checker.resource(), probe::result)
                .completeOnTimeout(
                        Probe.Answer.down(Text.of("timeout")), CHECKER_SECONDS, TimeUnit.SECONDS);
    }

    /** The program is not started, because it would set the resource of the running module. */
    private static boolean canRun(Checker.Custom custom, @Nullable Path scripts) {
        Path program = scripts == null ? Path.of(custom.exec()) : scripts.resolve(custom.exec());
        return !program.isAbsolute()
                || (Files.isRegularFile(program) && Files.isExecutable(program));
    }
}
