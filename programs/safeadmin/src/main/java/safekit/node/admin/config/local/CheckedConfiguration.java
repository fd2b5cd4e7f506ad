package safekit.node.admin.config.local;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Finding;
import safekit.core.config.Findings;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;
import safekit.core.config.Parsed;
import safekit.core.config.module.GeneratedCheckers;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.ModuleContext;
import safekit.core.config.module.ModuleValidation;
import safekit.core.config.module.OtherModule;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.application.MonitoredProcess;
import safekit.core.config.module.application.User;
import safekit.core.config.module.checker.Checker;
import safekit.core.config.module.network.Farm;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.ReplicatedDirectory.ExcludedPattern;
import safekit.core.config.xml.Source;
import safekit.core.config.xml.XmlBytes;
import safekit.core.ha.balance.NftAdvice;
import safekit.core.ha.script.Family;
import safekit.linux.file.FileTree;
import safekit.linux.net.Nft;
import safekit.linux.regex.BadExpression;
import safekit.linux.regex.PosixExpression;
import safekit.node.admin.platform.module.ModuleContexts;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.Requirements;
import safekit.node.admin.platform.module.ScriptFormats;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.OwnNode;
import safekit.node.farm.FarmSetup;
import safekit.node.farm.FarmTraffic;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;
import safekit.node.setup.ActiveConfig;

/**
 * A userconfig.xml after all checks that are possible on this node: syntax, cluster, other modules,
 * directories, interfaces.
 *
 * @param config with its generated checkers, and defaults in place of invalid values; null if the
 *     text is unreadable
 * @param findings errors and warnings
 */
public record CheckedConfiguration(@Nullable ModuleConfig config, List<Finding> findings) {
    private static final long LARGEST_SCRIPT = 1 << 20;

    /** The configuration; null when there is an error. */
    public @Nullable ModuleConfig usable() {
        return findings.stream().anyMatch(Finding::isError) ? null : config;
    }

    static CheckedConfiguration read(
            Modules modules, ModuleHome module, Cluster cluster, Map<String, String> environment)
            throws IOException {
        String file = module.userconfig().toString();
        ModuleContext context =
                ModuleContexts.of(modules, module, cluster.config(), cluster.ownNode());
        byte[] content = Files.readAllBytes(module.userconfig());
        Path scripts = module.current().resolve("bin");
        CheckedConfiguration checked =
                draft(modules.home(), context, file, content, scripts, environment);
        ModuleConfig config = checked.usable();
        if (config == null) {
            return checked;
        }
        checked = checked.with(traffic(file, config, modules.id(module), module, cluster));
        if (checked.usable() != null && config.fencing() != null) {
            checked = checked.with(FenceDevices.check(file, config.fencing(), cluster.ownNode()));
        }
        if (checked.usable() != null) {
            checked = checked.with(new UnfencedStorage(modules).check(file, module.name(), config));
        }
        return checked;
    }

    /**
     * Checks a text that need not be saved. It starts no program, so the traffic rules of a farm
     * are not tried, and fence agents are not asked for their metadata.
     *
     * @param scripts the directory of the module's scripts; null if they are on another node
     */
    public static CheckedConfiguration draft(
            Home home,
            ModuleContext context,
            String file,
            byte[] content,
            @Nullable Path scripts,
            Map<String, String> environment)
            throws IOException {
        Parsed<String> text = XmlBytes.decode(file, content);
        List<Finding> findings = new ArrayList<>(text.findings());
        if (!text.isUsable()) {
            return new CheckedConfiguration(null, findings);
        }
        Parsed<ModuleConfig> parsed =
                ModuleValidation.read(file, text.usable(), environment, context);
        findings.addAll(parsed.findings());
        ModuleConfig config = parsed.value();
        if (config == null) {
            return new CheckedConfiguration(null, findings);
        }
        findings.addAll(Requirements.directories(file, config));
        findings.addAll(expressions(file, config));
        findings.addAll(certificates(file, config, home));
        if (scripts != null) {
            findings.addAll(scripts(file, config, scripts));
            findings.addAll(Requirements.scripts(file, config, scripts));
            findings.addAll(new ScriptFormats(scripts, config).check(file));
            findings.addAll(new ScriptFormats(scripts, config).checkExecutables(file));
        }
        List<LocalAddress> own = ownAddresses(context.otherModules());
        Parsed<ModuleConfig> complete =
                GeneratedCheckers.add(file, config, own, resolvedNames(config));
        findings.addAll(complete.findings());
        return new CheckedConfiguration(complete.value(), findings);
    }

    public CheckedConfiguration with(List<Finding> more) {
        return new CheckedConfiguration(
                config, Stream.concat(findings.stream(), more.stream()).toList());
    }

    /** Tries a farm's traffic rules in the kernel, to find errors before the module starts. */
    private static List<Finding> traffic(
            String file, ModuleConfig config, int id, ModuleHome module, Cluster cluster) {
        Findings findings = new Findings(file);
        Farm farm = config.farm();
        VirtualIp vip = config.vip();
        if (farm != null && vip != null) {
            try {
                Map<String, InetAddress> addresses = new TreeMap<>();
                for (AddressConfig each : vip.addresses()) {
                    String host = each.address().host();
                    addresses.put(host, InetAddress.getByName(host));
                }
                var local = new FarmSetup.LocalMember(module.name(), id, cluster.ownNode(), 0, 0);
                FarmTraffic.check(
                        FarmSetup.of(local, farm, vip, addresses, cluster.config(), null));
            } catch (IOException refused) {
                String error = String.valueOf(refused.getMessage());
                findings.error(
                        vip.source().at(),
                        error,
                        "the farm's rules were only tested, and nothing was changed",
                        NftAdvice.of(error, Nft.version()));
            }
        }
        return findings.inReadingOrder();
    }

    /** Warns when scripts are missing that most applications need. */
    static List<Finding> scripts(String file, ModuleConfig config, Path scripts)
            throws IOException {
        Findings findings = new Findings(file);
        User user = config.user();
        boolean stops =
                Family.STOP_ORDER.stream()
                        .anyMatch(family -> Scripts.find(scripts, family.stop()) != null);
        if (user != null && stops && Scripts.find(scripts, "prestart") == null) {
            findings.warning(
                    user.source().at(),
                    "there is no script prestart",
                    "an already running application is not stopped before the module starts",
                    "copy that of mirror.safe: it calls the stop scripts");
        }
        VirtualIp vip = config.vip();
        if (config.farm() != null && vip != null && vip.scriptControl() && !opens(scripts)) {
            findings.warning(
                    vip.source().of("scriptcontrol"),
                    "no script opens the traffic",
                    "with scriptcontrol=\"on\" no client is answered before a script does it",
                    "call in start_both: $SAFE/safekit vip groups all all all");
        }
        return findings.inReadingOrder();
    }

    private static boolean opens(Path scripts) throws IOException {
        for (Path file : FileTree.files(scripts)) {
            if (Files.size(file) < LARGEST_SCRIPT
                    && new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1)
                            .matches("(?s).*\\b(saferpc_send|vip\\s+groups)\\b.*")) {
                return true;
            }
        }
        return false;
    }

    /** Refuses a checker of a remote web service if the CA certificates are missing. */
    private static List<Finding> certificates(String file, ModuleConfig config, Home home) {
        Findings findings = new Findings(file);
        for (Checker checker : config.checkers()) {
            boolean secure = checker instanceof Checker.Module module && module.secure();
            if (secure && !Files.isReadable(home.authorities())) {
                findings.error(
                        checker.source().at(),
                        "secure=\"on\" of <module> needs " + home.authorities(),
                        "it holds the CA certificates of the other web service",
                        "copy cacert.crt from the node of that module");
            }
        }
        return findings.inReadingOrder();
    }

    /**
     * The addresses of this machine that a checker of an interface may watch: all but virtual ones.
     * Kernels before 5.18 do not tell which IPv6 addresses are virtual, so those of the other
     * modules are left out by their configurations.
     */
    private static List<LocalAddress> ownAddresses(List<OtherModule> others) throws IOException {
        List<LocalAddress> own = new ArrayList<>(ActiveConfig.ownAddresses());
        for (OtherModule other : others) {
            for (HostAddress virtual : other.virtualAddresses()) {
                IpAddress address = OwnNode.resolve(virtual);
                own.removeIf(each -> each.address().equals(address));
            }
        }
        return own;
    }

    private static Map<String, IpAddress> resolvedNames(ModuleConfig config) {
        Map<String, IpAddress> names = new TreeMap<>();
        for (AddressConfig address : config.virtualAddresses()) {
            IpAddress resolved = OwnNode.resolve(address.address());
            if (address.address().isName() && resolved != null) {
                names.put(address.address().host(), resolved);
            }
        }
        return names;
    }

    /** Checks the regular expressions with the C library, which will evaluate them. */
    private static List<Finding> expressions(String file, ModuleConfig config) {
        var findings = new Findings(file);
        for (ReplicatedDirectory directory : config.directories()) {
            for (ReplicatedDirectory.Exclusion exclusion : directory.exclusions()) {
                if (exclusion instanceof ExcludedPattern pattern) {
                    new Expression("notreplicated", "regexpath", pattern.expression())
                            .check(pattern.source(), pattern.inverted() ? "!" : "", findings);
                }
            }
        }
        if (config.errd() != null) {
            for (MonitoredProcess process : config.errd().processes()) {
                new Expression("proc", "nameregex", process.nameExpression())
                        .check(process.source(), "", findings);
                new Expression("proc", "argregex", process.argumentExpression())
                        .check(process.source(), "", findings);
            }
        }
        return findings.inReadingOrder();
    }

    private record Expression(String element, String attribute, String text) {
        void check(Source source, String prefix, Findings findings) {
            try (var expression = PosixExpression.compile(text)) {
                boolean _ = expression.isFoundIn(new byte[0]);
            } catch (BadExpression bad) {
                findings.error(
                        source.of(attribute),
                        "invalid value '%s' for the attribute %s of <%s>"
                                .formatted(prefix + text, attribute, element),
                        "expected: a POSIX extended regular expression",
                        "found: " + bad.text());
            }
        }
    }
}
