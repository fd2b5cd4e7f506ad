package safekit.node.admin.support;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.SupportOperations;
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
    private static final Duration FOR_THIS_NODE = Duration.ofSeconds(60);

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
     * Fails only if no node delivers anything.
     *
     * @param selection names nodes as {@code -H} does; null for all
     * @param forOtherNodes how long to wait for their parts
     */
    Result collect(@Nullable String selection, Duration forOtherNodes)
            throws IOException, CommandFailed {
        TimeLimit local = TimeLimit.after(FOR_THIS_NODE);
        TimeLimit remote = TimeLimit.after(forOtherNodes);
        Nodes nodes = nodes();
        var parts = new LinkedHashMap<String, TimeLimit.Pending<Result>>();
        for (String node : nodes.select(selection)) {
            TimeLimit deadline = node.equals(nodes.own()) ? local : remote;
            parts.put(node, deadline.start(() -> withinLimit(part(nodes, node))));
        }
        var archive = new Archive();
        var failures = new LinkedHashMap<String, CommandFailed>();
        for (Map.Entry<String, TimeLimit.Pending<Result>> each : parts.entrySet()) {
            String node = each.getKey();
            try {
                Result part = each.getValue().await();
                archive.addAll(directory(node), part.zip());
                part.warnings().forEach(warning -> warnings.add(node + ": " + warning));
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
            ModuleHome installed =
                    TimeLimit.after(TO_READ).run(() -> new Modules(home).required(module));
            return ofThisNode(installed, scratch, keepDump);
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

    /**
     * This node's part: a new dump, the dumps before it and the last configurations.
     *
     * @param keepDump whether to save the new dump on this node too
     */
    static Result ofThisNode(ModuleHome module, Path scratch, boolean keepDump) throws IOException {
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
