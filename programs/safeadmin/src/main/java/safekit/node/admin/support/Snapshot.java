package safekit.node.admin.support;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.SupportOperations;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.module.Modules;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.local.MessageChannel;

/** Collects the parts of all nodes at the same time, and packs them into one zip file. */
final class Snapshot {
    /**
     * Each step that can hang has a shorter limit of its own. Only an overloaded node needs this
     * long, and then its part is worth waiting for.
     */
    private static final Duration FOR_A_NODE = Duration.ofSeconds(60);

    /** The warning of a node whose part only describes the node. Nothing is missing then. */
    private static final String NO_MODULE = "this node does not have the module";

    private static final Duration TO_READ = Duration.ofSeconds(10);
    private static final Duration TO_SAVE = Duration.ofSeconds(3);
    private static final int EARLIER_DUMPS = 2;
    private static final long MAX_BYTES = 128 << 20;

    private final Home home;
    private final String module;
    private final Path scratch;
    private final boolean keepDump;
    private final AtomicLong size = new AtomicLong();
    private final List<String> warnings = new ArrayList<>();

    /** By node, the text of the {@code missing.txt} next to its dumps. */
    private final Map<String, String> missing = new LinkedHashMap<>();

    /** A zip file, and what it lacks. */
    @SuppressWarnings("ArrayRecordComponent") // Only written out, never compared.
    record Result(byte[] zip, List<String> warnings) {}

    /**
     * @param keepDump whether each node also saves its new dump
     */
    Snapshot(Home home, String module, Path scratch, boolean keepDump) {
        this.home = home;
        this.module = module;
        this.scratch = scratch;
        this.keepDump = keepDump;
    }

    /**
     * Fails only if no node delivers anything, or if all answer and none has the module.
     *
     * @param selection names nodes as {@code -H} does; null for all
     */
    Result collect(@Nullable String selection) throws IOException, CommandFailed {
        TimeLimit deadline = TimeLimit.after(FOR_A_NODE);
        Nodes nodes = nodes();
        var parts = new LinkedHashMap<String, TimeLimit.Pending<Result>>();
        for (String node : nodes.select(selection)) {
            parts.put(node, deadline.start(() -> withinLimit(part(nodes, node))));
        }
        var archive = new Archive();
        var failures = new LinkedHashMap<String, CommandFailed>();
        boolean isInstalled = false;
        for (Map.Entry<String, TimeLimit.Pending<Result>> each : parts.entrySet()) {
            String node = each.getKey();
            try {
                Result part = each.getValue().await();
                archive.addAll(directory(node), part.zip());
                isInstalled |= !part.warnings().contains(NO_MODULE);
                part.warnings().stream()
                        .filter(warning -> !warning.equals(NO_MODULE))
                        .forEach(warning -> warnings.add(node + ": " + warning));
            } catch (CommandFailed failed) {
                failures.put(node, failed);
                warnings.add(
                        "nothing was collected from %s: %s".formatted(node, failed.sentence()));
                noteMissing(node, "everything", failed);
            }
        }
        if (failures.size() == parts.size()) {
            throw nothingCollected(
                    failures.getOrDefault(nodes.own(), failures.firstEntry().getValue()));
        }
        if (!isInstalled && failures.isEmpty()) {
            var _ = TimeLimit.after(TO_READ).run(() -> new Modules(home).required(module));
        }
        for (Map.Entry<String, String> each : missing.entrySet()) {
            archive.add(directory(each.getKey()) + DumpFiles.MISSING, each.getValue());
        }
        return new Result(archive.finish(), warnings);
    }

    private static CommandFailed nothingCollected(CommandFailed cause) {
        if (cause.problem().code() != Code.TIMEOUT) {
            return cause;
        }
        return new CommandFailed(Code.TIMEOUT, "no node has delivered its part of the snapshot")
                .because(cause.sentence())
                .advise("look for a high load or a stalled disk with %s", "vmstat 1 5");
    }

    private String directory(String node) {
        return "snapshot_%s_%s/%s/".formatted(node, module, module);
    }

    private void noteMissing(String node, String what, CommandFailed cause) {
        missing.merge(node, "FAILED   %s: %s\n".formatted(what, cause.sentence()), String::concat);
    }

    private Nodes nodes() throws IOException {
        try {
            return TimeLimit.after(TO_READ).run(() -> Nodes.load(home));
        } catch (CommandFailed failed) {
            warnings.add("the other nodes are unknown: " + failed.sentence());
            Nodes alone = Nodes.alone(home);
            noteMissing(alone.own(), "the other nodes are unknown", failed);
            return alone;
        }
    }

    private Result part(Nodes nodes, String node) throws IOException, CommandFailed {
        if (node.equals(nodes.own())) {
            return ofThisNode();
        }
        Arguments<?> request =
                SupportOperations.NODE_SNAPSHOT
                        .forModule(module)
                        .with(SupportOperations.KEEP_DUMP, keepDump);
        try (MessageChannel channel = nodes.connect(node)) {
            Nodes.Reply reply = Nodes.ask(channel, request.words());
            if (reply.code() != 0) {
                throw reply.failure();
            }
            return new Result(
                    reply.out().toByteArray(),
                    reply.errors()
                            .lines()
                            .map(line -> line.replaceFirst("^Warning: ", ""))
                            .toList());
        }
    }

    private Result withinLimit(Result part) throws CommandFailed {
        if (size.addAndGet(part.zip().length) > MAX_BYTES) {
            throw new CommandFailed(
                            Code.TOO_LARGE,
                            "the snapshot has reached its limit of %d MiB"
                                    .formatted(MAX_BYTES >> 20))
                    .advise("take another one with --node");
        }
        return part;
    }

    /** This node's part. An arbiter, or a replica that is not promoted, lacks the module. */
    Result ofThisNode() throws IOException, CommandFailed {
        Optional<ModuleHome> installed = TimeLimit.after(TO_READ).run(this::installed);
        if (installed.isPresent()) {
            return ofModule(installed.get());
        }
        DumpFiles.Result dump = Dump.withoutModule(home.module(module));
        var archive = new Archive();
        archive.addAll(DumpStore.name(List.of()) + "/", dump.files());
        return new Result(
                archive.finish(),
                Stream.concat(dump.warnings().stream(), Stream.of(NO_MODULE)).toList());
    }

    /** On a promoted replica, the application's module has another name than on the pair. */
    private Optional<ModuleHome> installed() throws IOException {
        String suffix = ReplicaPlan.SITE_SUFFIX;
        String atOtherSite =
                module.endsWith(suffix)
                        ? module.substring(0, module.length() - suffix.length())
                        : module + suffix;
        List<String> names = new Modules(home).names();
        return Stream.of(module, atOtherSite).filter(names::contains).findFirst().map(home::module);
    }

    /** A new dump, the dumps before it and the last configurations. */
    private Result ofModule(ModuleHome module) throws IOException {
        var store = new DumpStore(module);
        TimeLimit.Pending<Earlier> reading =
                TimeLimit.after(TO_READ).start(() -> Earlier.read(store));
        Dump.Started started = Dump.start(module, scratch);
        Configurations configurations = started.configurations();
        configurations.omitted().forEach(started.files()::omit);
        Earlier earlier;
        try {
            earlier = reading.await();
        } catch (CommandFailed failed) {
            started.files().fail("the earlier dumps", failed.sentence());
            earlier = new Earlier(new Archive(), DumpStore.name(List.of()));
        }
        DumpFiles.Result dump = started.files().finish();
        var warnings = new ArrayList<>(dump.warnings());
        String name = earlier.nextName();
        if (keepDump) {
            try {
                name = store.save(dump.files(), TO_SAVE).getFileName().toString();
            } catch (CommandFailed failed) {
                warnings.add(failed.sentence() + "; the snapshot contains it nevertheless");
            }
        }
        Archive archive = earlier.archive();
        archive.addAll(name + "/", dump.files());
        for (Map.Entry<String, String> each : configurations.files().entrySet()) {
            archive.add(each.getKey(), each.getValue());
        }
        return new Result(archive.finish(), warnings);
    }

    /** The earlier dumps, which are packed while the new one is collected. */
    private record Earlier(Archive archive, String nextName) {
        static Earlier read(DumpStore store) throws IOException {
            var archive = new Archive();
            List<Path> dumps = store.list();
            for (Path dump : dumps.stream().limit(EARLIER_DUMPS).toList()) {
                archive.addAll(dump.getFileName() + "/", DumpStore.read(dump));
            }
            return new Earlier(archive, DumpStore.name(dumps));
        }
    }
}
