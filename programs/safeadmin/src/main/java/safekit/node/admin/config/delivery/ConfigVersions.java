package safekit.node.admin.config.delivery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import safekit.core.config.delivery.VersionState;
import safekit.linux.file.DurableFile;
import safekit.node.admin.config.archive.ModuleArchive;
import safekit.node.admin.platform.module.ConfigSignature;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.home.ModuleHome;

/**
 * Stores the last configuration version of each module that was delivered to several nodes, for
 * nodes that were offline. A delivery in progress is stored beside it as an offer
 * (docs/protocol/files.md).
 */
public record ConfigVersions(Modules modules) {
    private static final System.Logger LOG = System.getLogger(ConfigVersions.class.getName());
    private static final String VERSION = "edition";
    private static final String OFFER = "offer";

    /**
     * A delivered configuration that is not yet known to be committed on all nodes.
     *
     * @param number of the version
     * @param sender the coordinating node; empty when it is this one
     * @param nodes that get it
     * @param fresh whether the module is new on this node
     * @param before the signature of the configuration that was active before; empty without one
     */
    public record Offer(
            long number, String sender, List<String> nodes, boolean fresh, String before) {}

    /**
     * A version as it is sent to a node that missed it.
     *
     * @param nodes for which it is
     * @param variables with which it was applied
     */
    public record Stored(
            long number, List<String> nodes, UsedVariables variables, Delivery.Content content) {}

    private Path directory(String module) {
        return modules.home().var().resolve("editions").resolve(module);
    }

    private Map<String, String> read(String module, String file) throws IOException {
        var values = new HashMap<String, String>();
        Path path = directory(module).resolve(file);
        if (Files.exists(path)) {
            for (String line : Files.readAllLines(path)) {
                int sign = line.indexOf('=');
                values.put(line.substring(0, Math.max(0, sign)), line.substring(sign + 1));
            }
        }
        return values;
    }

    private void write(String module, String file, Map<String, String> values) throws IOException {
        var text = new StringBuilder();
        new TreeMap<>(values).forEach((name, value) -> text.append(name + "=" + value + "\n"));
        // Scripts may hold passwords.
        Files.createDirectories(
                directory(module),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        DurableFile.write(directory(module).resolve(file), text.toString());
    }

    private static long number(Map<String, String> values) throws IOException {
        String number = values.getOrDefault("number", "0");
        if (!number.matches("[0-9]{1,18}")) {
            throw new IOException("invalid configuration version '%s'".formatted(number));
        }
        return Long.parseLong(number);
    }

    private static List<String> nodes(Map<String, String> values) {
        String nodes = values.getOrDefault("nodes", "");
        return nodes.isEmpty() ? List.of() : List.of(nodes.split(",", -1));
    }

    public VersionState state(String module) throws IOException {
        long version = number(read(module, VERSION));
        Offer offer = offer(module);
        return offer == null || offer.number() == 0
                ? VersionState.settled(version)
                : new VersionState(
                        version, offer.number(), isApplied(module, offer), offer.sender());
    }

    /** Whether the offered configuration is the active one. */
    public boolean isApplied(String module, Offer offer) throws IOException {
        String active = new Delivery(modules, modules.home(module)).active();
        return !active.isEmpty() && !active.equals(offer.before());
    }

    /** Whether the outcome of an offer must be learned from other nodes. */
    boolean isInDoubt(String module) throws IOException {
        Offer offer = offer(module);
        return offer != null && offer.number() != 0;
    }

    /** The undecided offer; null if there is none. */
    public @Nullable Offer offer(String module) throws IOException {
        Map<String, String> values = read(module, OFFER);
        return values.isEmpty()
                ? null
                : new Offer(
                        number(values),
                        values.getOrDefault("giver", ""),
                        nodes(values),
                        values.getOrDefault("fresh", "").equals("on"),
                        values.getOrDefault("before", ""));
    }

    /** Notes an offer, before its files replace others. */
    public void begin(String module, Offer offer) throws IOException {
        write(
                module,
                OFFER,
                Map.of(
                        "number",
                        Long.toString(offer.number()),
                        "giver",
                        offer.sender(),
                        "nodes",
                        String.join(",", offer.nodes()),
                        "fresh",
                        offer.fresh() ? "on" : "off",
                        "before",
                        offer.before()));
    }

    /**
     * Stores the edited files as the offer's content.
     *
     * @param environment the command's; only the variables that the module uses are stored
     */
    public void fill(String module, Map<String, String> environment) throws IOException {
        Offer offer = offer(module);
        if (offer == null || offer.number() == 0) {
            return;
        }
        Path current = modules.home(module).current();
        ModuleArchive.pack(current, archive(module, offer.number()));
        Path key = current.resolve(Modules.KEY_FILE);
        if (Files.exists(key)) {
            DurableFile.writePrivately(key(module, offer.number()), Files.readAllBytes(key));
        }
        UsedVariables used = UsedVariables.usedBy(modules.home(module), environment);
        if (!used.values().isEmpty()) {
            DurableFile.write(variablesFile(module, offer.number()), used.print());
        }
    }

    /** The variables for a rollback: the committed version's, with the offer's as a fallback. */
    public Map<String, String> formerVariables(String module) throws IOException {
        var all = new HashMap<>(variables(module, number(read(module, OFFER))).values());
        all.putAll(variables(module, number(read(module, VERSION))).values());
        return all;
    }

    private UsedVariables variables(String module, long number) throws IOException {
        Path file = variablesFile(module, number);
        return UsedVariables.parse(Files.exists(file) ? Files.readString(file) : "");
    }

    private Path variablesFile(String module, long number) {
        return directory(module).resolve(number + ".env");
    }

    private Path archive(String module, long number) {
        return directory(module).resolve(number + ".safe");
    }

    private Path key(String module, long number) {
        return directory(module).resolve(number + ".key");
    }

    /** The modules that have an offer. */
    public List<String> offered() throws IOException {
        return OptionalFiles.listStrictly(modules.home().var().resolve("editions"), "*").stream()
                .filter(each -> Files.exists(each.resolve(OFFER)))
                .map(each -> each.getFileName().toString())
                .toList();
    }

    /** Makes the offered configuration the module's version, because all nodes have it. */
    public void keep(String module) throws IOException {
        Offer offer = offer(module);
        if (offer != null && offer.number() != 0) {
            String number = Long.toString(offer.number());
            String nodes = String.join(",", offer.nodes());
            String hash = ConfigSignature.of(modules.home(module).current()).hex();
            write(module, VERSION, Map.of("number", number, "nodes", nodes, "signature", hash));
        }
        drop(module);
    }

    /** Deletes the offer, and all content except that of the committed version. */
    public void drop(String module) throws IOException {
        Files.deleteIfExists(directory(module).resolve(OFFER));
        retain(module, Long.toString(number(read(module, VERSION))));
    }

    /** Discards an offer that was overridden locally, so it is neither reapplied nor passed on. */
    public void overrule(String module) throws IOException {
        keep(module);
        retain(module, "-");
    }

    /**
     * Called after a local configuration or removal. If the result differs from the stored version,
     * this node stops offering that version, and ignores all versions that exist so far.
     *
     * @param greatest the highest version number that the other nodes report
     */
    public void changedLocally(String module, long greatest) throws IOException {
        Map<String, String> values = read(module, VERSION);
        long number = Math.max(number(values), greatest);
        if (number != 0 && (!isAvailable(module) || greatest > number(values))) {
            write(module, VERSION, Map.of("number", Long.toString(number)));
            retain(module, "-");
        }
    }

    private void retain(String module, String number) throws IOException {
        for (Path file : OptionalFiles.listStrictly(directory(module), "*.{safe,key,env}")) {
            if (!file.getFileName().toString().startsWith(number + ".")) {
                Files.delete(file);
            }
        }
    }

    /** Whether other nodes can fetch the version; not once it was replaced locally. */
    private boolean isAvailable(String module) throws IOException {
        Map<String, String> values = read(module, VERSION);
        ModuleHome here = modules.home(module);
        String signature = values.getOrDefault("signature", "");
        return modules.isInstalled(module)
                && Files.exists(archive(module, number(values)))
                && (signature.equals(ConfigSignature.of(here.active()).hex())
                        || signature.equals(ConfigSignature.of(here.current()).hex()));
    }

    /** The numbers of the versions that other nodes can get from here, by module. */
    public Map<String, Long> numbers() throws IOException {
        var numbers = new TreeMap<String, Long>();
        for (String module : modules.installed().keySet()) {
            try {
                if (isAvailable(module)) {
                    numbers.put(module, number(read(module, VERSION)));
                }
            } catch (IOException damaged) {
                LOG.log(
                        System.Logger.Level.ERROR,
                        "cannot read the configuration version in {0}: {1}",
                        directory(module),
                        damaged);
            }
        }
        return numbers;
    }

    /** The version with its content; null when this node cannot give it. */
    public @Nullable Stored stored(String module) throws IOException {
        Map<String, String> values = read(module, VERSION);
        long number = number(values);
        ModuleHome here = modules.home(module);
        if (!isAvailable(module)) {
            return null;
        }
        String text = Delivery.encodedKey(key(module, number));
        return new Stored(
                number,
                nodes(values),
                variables(module, number),
                new Delivery.Content(modules.id(here), archive(module, number), text, false));
    }
}
