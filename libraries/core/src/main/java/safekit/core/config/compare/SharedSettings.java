package safekit.core.config.compare;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.config.DurationUnit;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.Group;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.network.Arbiter;
import safekit.core.config.module.network.Farm;
import safekit.core.config.module.network.Fencing;
import safekit.core.config.module.network.Heart;
import safekit.core.config.module.network.WitnessConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;

/**
 * The settings that a module must have alike on all its nodes, as short texts that people can read.
 */
public final class SharedSettings {
    private static final String ADDRESSES = "virtual addresses";

    /**
     * The name of the setting that identifies the key that encrypts messages. Its value never
     * contains the key itself.
     */
    public static final String KEY = "key";

    /** Reported only for a module that has an arbiter. */
    public static final String ARBITER = "arbiters";

    /** Reported only for a module that has a witness. */
    public static final String WITNESS = "witnesses";

    private static final String DIRECTORIES = "replicated directories";

    /** Reported only for several directories. */
    static final String ORDER = "orders of the directories";

    private static final String FENCING = "fencing settings";

    static final String NO_KEY = "no key of its own";

    /**
     * Reported only for {@code commit="sync"}. Equal files are not enough: a release that ignored
     * the attribute may have applied them.
     */
    static final String COMMIT = "commit modes";

    /** The longest value in bytes. A longer text is cut and ends with a checksum of the rest. */
    public static final int VALUE_MAX = 200;

    private static final int SHOWN = 150;

    private SharedSettings() {}

    /**
     * What a node says of one of its modules: values by name of the setting.
     *
     * @param keyId identifies the module's own key; null when the module uses the key of the
     *     cluster
     */
    public static Map<String, String> of(ModuleConfig config, @Nullable Integer keyId) {
        var settings = new TreeMap<String, String>();
        settings.put(KEY, keyId == null ? NO_KEY : "the key %08x".formatted(keyId));
        Heart heart = config.heart();
        if (heart != null) {
            settings.put("heartbeats", heartbeats(heart));
            settings.put(DIRECTORIES, directories(config));
            if (config.directories().size() > 1) {
                settings.put(
                        ORDER,
                        config.directories().stream()
                                .map(ReplicatedDirectory::directory)
                                .collect(Collectors.joining(", ")));
            }
            Arbiter arbiter = heart.arbiter();
            if (arbiter != null) {
                String timeout = millis(arbiter.timeout());
                settings.put(ARBITER, arbiter.name() + " with timeout " + timeout);
            }
            WitnessConfig witness = heart.witness();
            if (witness != null) {
                settings.put(WITNESS, witness(witness));
            }
            if (heart.fencing() != null) {
                settings.put(FENCING, fencing(heart.fencing()));
            }
        }
        if (config.replication().weakestCommit() == Rfs.Commit.SYNC) {
            settings.put(COMMIT, Rfs.Commit.SYNC.word());
        }
        Farm farm = config.farm();
        if (farm != null) {
            settings.put("pulses of the farm", pulses(farm));
        }
        VirtualIp vip = config.vip();
        if (vip != null) {
            settings.put(ADDRESSES, addresses(vip));
            if (farm != null) {
                settings.put("load balancing rules", rules(vip));
            }
        }
        settings.replaceAll((_, value) -> shortened(value));
        return settings;
    }

    private static String heartbeats(Heart heart) {
        String each =
                heart.heartbeats().stream()
                        .map(beat -> beat.ident() + timing(beat.pulse(), beat.timeout()))
                        .sorted()
                        .collect(Collectors.joining(", "));
        return port(heart.configuredPort()) + each;
    }

    /** All that must be the same about a witness. */
    public static String witness(WitnessConfig witness) {
        return (witness.addr().isEmpty() ? "gateway" : witness.addr())
                + " with timeout "
                + millis(witness.timeout());
    }

    /** Whether these settings have a witness, an arbiter or fencing. */
    public static boolean isProtected(Map<String, String> settings) {
        return settings.containsKey(WITNESS)
                || settings.containsKey(ARBITER)
                || settings.containsKey(FENCING);
    }

    /** The parameters are compared by a checksum, because they name hosts and accounts. */
    private static String fencing(Fencing fencing) {
        var devices = new TreeMap<String, String>();
        for (Fencing.Device device : fencing.devices()) {
            var values = new TreeMap<String, List<String>>();
            device.parameters()
                    .forEach(each -> values.put(each.name(), List.of(each.value(), each.file())));
            devices.put(
                    device.node(),
                    "%s by %s (%08x)"
                            .formatted(
                                    device.node(), device.agent(), values.toString().hashCode()));
        }
        // Earlier releases send their fixed default for a missing timeout.
        var timeout = Objects.requireNonNullElse(fencing.timeout(), Fencing.MIN_DEFAULT_TIMEOUT);
        Duration early = fencing.heartbeatTimeout();
        return "%sdelay %s timeout %s: %s"
                .formatted(
                        early == null ? "" : "heartbeat_timeout " + millis(early) + " ",
                        DurationUnit.SECOND.format(fencing.delay()),
                        DurationUnit.SECOND.format(timeout),
                        String.join(", ", devices.values()));
    }

    private static String timing(Duration pulse, Duration timeout) {
        return " pulse " + millis(pulse) + " timeout " + millis(timeout);
    }

    private static String millis(Duration duration) {
        return DurationUnit.MILLISECOND.format(duration);
    }

    private static String port(int configured) {
        return configured == 0 ? "" : "port " + configured + ": ";
    }

    private static String directories(ModuleConfig config) {
        String part = config.replicatedPart();
        return part.isEmpty() ? "none" : part.replace("\n", ", ").replace("\0", " without ");
    }

    private static String pulses(Farm farm) {
        return port(farm.configuredPort())
                + "%s, lost after %d and %d"
                        .formatted(millis(farm.pulse()), farm.mlostCount(), farm.slostCount());
    }

    /**
     * Whether two nodes list the same directories in different orders. Replication identifies a
     * directory by its position, so it would exchange their contents.
     */
    public static boolean areReordered(Map<String, String> one, Map<String, String> other) {
        return one.containsKey(ORDER)
                && other.containsKey(ORDER)
                && Objects.equals(one.get(DIRECTORIES), other.get(DIRECTORIES))
                && !one.get(ORDER).equals(other.get(ORDER));
    }

    /** Whether a module with these settings has this virtual IP address. */
    public static boolean hasAddress(Map<String, String> settings, String host) {
        return List.of(settings.getOrDefault(ADDRESSES, "").split(" ", -1)).contains(host);
    }

    private static String addresses(VirtualIp vip) {
        List<String> all =
                vip.addresses().stream()
                        .map(each -> each.address().host() + " " + each.where().word())
                        .sorted()
                        .toList();
        return all.isEmpty() ? "none" : String.join(", ", all);
    }

    private static String rules(VirtualIp vip) {
        List<String> all = vip.groups().stream().map(SharedSettings::group).sorted().toList();
        return all.isEmpty() ? "none" : String.join("; ", all);
    }

    private static String group(Group group) {
        String rules =
                group.rules().stream().map(SharedSettings::rule).collect(Collectors.joining(", "));
        String hosts =
                group.hosts().stream()
                        .map(host -> host.name() + " power " + host.power())
                        .sorted()
                        .collect(Collectors.joining(", "));
        return group.name() + " " + rules + (hosts.isEmpty() ? "" : " (" + hosts + ")");
    }

    private static String rule(Group.Rule rule) {
        String port = rule.port() == Group.Rule.ANY_PORT ? "any port" : "" + rule.port();
        return "%s %s %s at %s"
                .formatted(
                        rule.protocol().word(), port, rule.filter().word(), rule.virtualAddress());
    }

    private static String shortened(String text) {
        String plain = text.replaceAll("\\p{Cntrl}", " ");
        if (plain.getBytes(StandardCharsets.UTF_8).length <= VALUE_MAX) {
            return plain;
        }
        var begin = new StringBuilder();
        int bytes = 0;
        for (int at = 0; at < plain.length(); at += Character.charCount(plain.codePointAt(at))) {
            String next = Character.toString(plain.codePointAt(at));
            bytes += next.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > SHOWN) {
                break;
            }
            begin.append(next);
        }
        return "%s... (%08x)".formatted(begin, text.hashCode());
    }
}
