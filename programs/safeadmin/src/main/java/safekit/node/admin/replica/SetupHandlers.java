package safekit.node.admin.replica;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Done;
import safekit.api.Parameter;
import safekit.api.Problem.Code;
import safekit.api.catalog.ClusterOperations;
import safekit.api.catalog.ReplicaOperations;
import safekit.api.replica.ReplicaStore;
import safekit.core.config.IpAddress;
import safekit.core.config.module.Macro;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.LocalAddress;
import safekit.core.config.module.application.ApplicationKind.Hook;
import safekit.core.config.module.replication.Schedule;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.replication.replica.FeedStatus;
import safekit.core.replication.replica.PointTimes;
import safekit.core.replication.replica.RecoveryPoint;
import safekit.core.replication.replica.ReplicaOptions;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.linux.concurrent.Poll;
import safekit.linux.file.FileTree;
import safekit.linux.file.VolumeSpace;
import safekit.linux.process.Program;
import safekit.linux.sys.Accounts;
import safekit.node.admin.encryption.EncryptionComparison;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.replica.store.PointStore;
import safekit.node.admin.replica.store.StoreVolume;
import safekit.node.admin.replica.store.Tool;
import safekit.node.admin.restore.Mirrors;
import safekit.node.admin.restore.RestoreFiles;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;
import safekit.node.setup.ActiveConfig;

/** Adds, changes and removes a replica, and manages its store. */
record SetupHandlers(
        Nodes nodes, Replicas replicas, SiteKeeper site, Mirrors mirrors, Fitness fitness) {
    private static final Duration PREPARE_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

    /**
     * What the future replica checks.
     *
     * @param owners of the replicated directories, as {@code uid:name}
     */
    public record Preparation(ReplicaPlan plan, List<String> owners) {}

    void register(Handlers handlers) {
        handlers.addAction(ReplicaOperations.ADD, this::add);
        handlers.add(ReplicaOperations.PREPARE, this::prepare);
        handlers.addAction(ReplicaOperations.REMOVE, this::remove);
        handlers.addAction(ReplicaOperations.DISCARD, this::discard);
        handlers.guard(
                ReplicaOperations.RECEIVE,
                call -> requireSameUids(given(call, ReplicaOperations.OWNERS, List.of())));
        handlers.add(ReplicaOperations.POINTS, call -> describe(replicas.required(call.module())));
    }

    private void add(Call call) throws IOException, CommandFailed {
        ReplicaOptions options = options(call);
        ReplicaPlan before = replicas.find(call.module());
        if (before != null && changesOnlyStore(before, call)) {
            changeStore(before, options, call);
            return;
        }
        replicas.requireNotPromoted(call.module());
        ModuleHome module = nodes.context().configured(call);
        ModuleConfig config = ActiveConfig.read(module);
        CommandFailed.require(
                !config.directories().isEmpty() && SiteModule.planOf(module) == null,
                "only a mirror with replicated directories can have a replica");

        ReplicaPlan wanted = planned(before, module, call);
        check(wanted, module, config);
        if (before == null) {
            EncryptionComparison.refuse(
                    new EncryptionComparison(nodes.context(), module.name(), config)
                            .sendingTo(wanted));
        }
        new SiteModule(nodes, wanted)
                .derive(
                        Files.readAllBytes(module.userConf().resolve("userconfig.xml")),
                        call.environment());
        var feed = new Feed(nodes, module);
        feed.packConfiguration();
        ReplicaStore store = prepareThere(wanted, owners(config), call);
        ReplicaPlan plan = wanted.in(FileTree.parent(Path.of(store.path())).toString());
        long data = before == null ? new RestoreFiles(mirrors, call).size().allocated() : 0;
        if (2 * data > store.totalBytes()) {
            call.warnWithLabel(
                    "the store has %d MiB for %d MiB of data and its history. Enlarge its volume, or repeat the command with --size"
                            .formatted(store.totalBytes() >> 20, data >> 20));
        }
        if (before == null) {
            Done _ =
                    nodes.context()
                            .handlers()
                            .invoke(
                                    ClusterOperations.RESTRICT_UNUSED
                                            .arguments()
                                            .with(ClusterOperations.NODE, plan.node()),
                                    call);
        }
        replicas.setPlan(module.name(), plan);
        replicas.setOptions(module.name(), options);
        replicas.entries().distribute(call);
        report(plan, store, call);
        warnIfUnfit(plan, call);
        if (nodes.context().states().of(plan.module()).isReady()) {
            feed.sendTo(plan.node(), plan.port(), plan);
        }
        if (!Poll.until(
                CONNECT_TIMEOUT,
                Duration.ofMillis(200),
                () -> feed.status().phase() != FeedStatus.Phase.CONNECTING)) {
            call.warnWithLabel("the replica is not receiving yet: " + feed.status().error());
        }
        call.step("Follow it with: safekit replica list -m " + plan.module());
    }

    /** A command without any setting still creates a store that is missing. */
    private static boolean changesOnlyStore(ReplicaPlan plan, Call call) {
        return call.get(ReplicaOperations.NODE).strip().equals(plan.node())
                && Stream.of(
                                ReplicaOperations.SIZE,
                                ReplicaOperations.BOOT_WAIT,
                                ReplicaOperations.SCHEDULE,
                                ReplicaOperations.SCRUB_DAYS)
                        .anyMatch(call::has)
                && Stream.of(
                                ReplicaOperations.STORE,
                                ReplicaOperations.ADDRESSES,
                                ReplicaOperations.MACROS,
                                ReplicaOperations.COMPRESSION,
                                ReplicaOperations.BANDWIDTH,
                                ReplicaOperations.KEEP_HOURS)
                        .noneMatch(call::has);
    }

    /** Needs no node of the pair, and so also works after a promotion. */
    private void changeStore(ReplicaPlan plan, ReplicaOptions options, Call call)
            throws IOException, CommandFailed {
        if (call.has(ReplicaOperations.SIZE)) {
            report(plan, prepareThere(plan, List.of(), call), call);
        }
        if (!options.equals(replicas.options(plan.module()))) {
            replicas.setOptions(plan.module(), options);
            replicas.entries().distribute(call);
        }
        call.step("Follow it with: safekit replica list -m " + plan.module());
    }

    private static void report(ReplicaPlan plan, ReplicaStore store, Call call) {
        call.step(
                "%s keeps the replica of %s in %s, which has %d MiB"
                        .formatted(
                                plan.node(),
                                plan.module(),
                                store.path(),
                                store.totalBytes() >> 20));
    }

    private void warnIfUnfit(ReplicaPlan plan, Call call) throws IOException, CommandFailed {
        for (Problem each : fitness.compare(plan)) {
            call.warnWithLabel(
                    "%s. %s\nRun there: %s"
                            .formatted(
                                    each.what(),
                                    each.cause(),
                                    each.remedies().getFirst().command()));
        }
    }

    private ReplicaOptions options(Call call) throws IOException, CommandFailed {
        ReplicaOptions old = replicas.options(call.module());
        String wait =
                given(
                                call,
                                ReplicaOperations.BOOT_WAIT,
                                old.bootWait() == null ? "forever" : "" + old.bootWaitSeconds())
                        .strip()
                        .toLowerCase(Locale.ROOT);
        CommandFailed.require(
                wait.matches("forever|\\d{1,7}"),
                "--boot-wait must be a number of seconds, or forever");
        String drill =
                given(call, ReplicaOperations.SCHEDULE, old.drill())
                        .strip()
                        .replaceFirst("(?i)^off$", "");
        String problem = drill.isEmpty() ? null : new Schedule(drill).problem();
        CommandFailed.require(
                problem == null,
                "--drill must be off, a time such as 03:30, or five crontab fields: " + problem);
        int days = given(call, ReplicaOperations.SCRUB_DAYS, old.scrubDays());
        CommandFailed.require(days >= 0 && days <= 366, "--scrub-days must be between 0 and 366");
        return new ReplicaOptions(
                wait.equals("forever") ? ReplicaOptions.FOR_EVER : Integer.parseInt(wait),
                drill,
                days,
                old.drillChosen() || call.has(ReplicaOperations.SCHEDULE));
    }

    private ReplicaPlan planned(@Nullable ReplicaPlan before, ModuleHome module, Call call)
            throws IOException, CommandFailed {
        String node = call.get(ReplicaOperations.NODE).strip();
        int id = nodes.context().modules().id(module);
        ReplicaPlan old =
                before != null
                        ? before
                        : new ReplicaPlan(
                                module.name(),
                                id,
                                node,
                                "",
                                true,
                                0,
                                ReplicaPlan.DEFAULT_KEEP_HOURS,
                                List.of(),
                                List.of());
        String directory =
                Path.of(given(call, ReplicaOperations.STORE, old.directory()).strip())
                        .normalize()
                        .toString();
        CommandFailed.require(
                directory.isEmpty() || directory.startsWith("/"), "--store needs an absolute path");
        if (before != null && !(node.equals(old.node()) && directory.equals(old.directory()))) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s has its replica in %s on %s"
                                    .formatted(module.name(), old.directory(), old.node()))
                    .advise(
                            "to move it, first run %s",
                            "safekit replica remove -m " + module.name());
        }
        return new ReplicaPlan(
                module.name(),
                id,
                node,
                directory,
                given(call, ReplicaOperations.COMPRESSION, old.compression() ? "on" : "off")
                        .equals("on"),
                given(call, ReplicaOperations.BANDWIDTH, old.megabits()),
                given(call, ReplicaOperations.KEEP_HOURS, old.keepHours()),
                listed(call, ReplicaOperations.ADDRESSES, old.addresses()),
                listed(call, ReplicaOperations.MACROS, old.macros()));
    }

    private static <T> T given(Call call, Parameter<T> parameter, T stored) {
        return call.has(parameter) ? call.get(parameter) : stored;
    }

    private static List<String> listed(
            Call call, Parameter<List<String>> parameter, List<String> stored) {
        return given(call, parameter, stored).stream()
                .map(String::strip)
                .filter(each -> !each.equals("none"))
                .toList();
    }

    private void check(ReplicaPlan plan, ModuleHome module, ModuleConfig config)
            throws IOException, CommandFailed {
        CommandFailed.require(
                !nodes.context().nodes().of(module).contains(plan.node()),
                "%s is a node of %s itself, and a replica needs a third one"
                        .formatted(plan.node(), plan.module()));
        CommandFailed.require(
                Modules.isName(plan.siteModule()),
                "the name %s, which a promotion would use, is too long"
                        .formatted(plan.siteModule()));
        CommandFailed.require(plan.megabits() >= 0, "--bandwidth must not be negative");
        CommandFailed.require(
                plan.keepHours() >= 1 && plan.keepHours() <= ReplicaPlan.MAX_KEEP_HOURS,
                "--keep-hours must be between 1 and " + ReplicaPlan.MAX_KEEP_HOURS);
        int count = config.virtualAddresses().size();
        CommandFailed.require(
                plan.addresses().isEmpty() || plan.addresses().size() == count,
                "give one --address for each virtual IP address of %s, which has %d, or --address none"
                        .formatted(plan.module(), count));
        CommandFailed.require(
                plan.addresses().size() == count || !ownsItsAddress(module, config),
                "%s is a whole server, which cannot share the address of %s: give an unused one with --address"
                        .formatted(plan.module(), plan.node()));
        for (String address : plan.addresses()) {
            CommandFailed.require(
                    IpAddress.parse(address) != null,
                    "'%s' is not an IP address".formatted(address));
        }
        List<String> names = config.macros().stream().map(Macro::name).toList();
        for (String macro : plan.macros()) {
            CommandFailed.require(
                    names.stream().anyMatch(name -> macro.startsWith(name + "=")),
                    "--set needs NAME=VALUE with a macro of %s: %s"
                            .formatted(plan.module(), String.join(", ", names)));
        }
        CommandFailed.require(
                FreedDirectories.of(config).stream()
                        .noneMatch(Path.of(plan.directory())::startsWith),
                "--store must be outside the replicated directories");
    }

    /** A module with a shell runs a system of its own, which gets all ports of its address. */
    private static boolean ownsItsAddress(ModuleHome module, ModuleConfig config) {
        return Scripts.find(module.userBin(), config.kind(), Hook.SHELL) != null;
    }

    /** Those of the replicated directories, as {@code uid:name}, if the node's accounts matter. */
    static List<String> owners(ModuleConfig config) throws IOException {
        if (!config.kind().comparesNodes()) {
            return List.of();
        }
        var owners = new ArrayList<String>();
        for (Path directory : FreedDirectories.of(config)) {
            int uid = (Integer) Files.getAttribute(directory, "unix:uid");
            owners.add(uid + ":" + Accounts.user(uid));
        }
        return owners;
    }

    private ReplicaStore prepareThere(ReplicaPlan plan, List<String> owners, Call call)
            throws IOException, CommandFailed {
        var request =
                ReplicaOperations.PREPARE
                        .arguments()
                        .with(ReplicaOperations.VALUE, Json.write(new Preparation(plan, owners)))
                        .with(ReplicaOperations.SIZE, call.find(ReplicaOperations.SIZE));
        try {
            return nodes.ask(plan.node(), request, PREPARE_TIMEOUT);
        } catch (CommandFailed failed) {
            throw new CommandFailed(failed.problem().code(), plan.node() + " cannot be the replica")
                    .because(failed.sentence());
        }
    }

    private ReplicaStore prepare(Call call) throws IOException, CommandFailed {
        Preparation wanted = Json.read(Preparation.class, call.get(ReplicaOperations.VALUE));
        ReplicaPlan plan =
                wanted.plan.directory().isEmpty()
                        ? wanted.plan.in(nodes.context().home().var() + "-replicas")
                        : wanted.plan;
        Integer size = call.find(ReplicaOperations.SIZE);
        CommandFailed.require(size == null || size >= 1, "--size must be at least 1");
        new SiteModule(nodes, plan).requireFreeName();
        // A promoted replica has its virtual IP addresses.
        for (String address :
                replicas.promotion(plan.module()) == null ? plan.addresses() : List.<String>of()) {
            requireLocalNetwork(Objects.requireNonNull(IpAddress.parse(address)));
        }
        requireSameUids(wanted.owners);
        site.makeRoom(plan, () -> StoreVolume.of(plan).prepare(size));
        return describe(plan);
    }

    private static void requireLocalNetwork(IpAddress address) throws IOException, CommandFailed {
        List<LocalAddress> own =
                ActiveConfig.ownAddresses().stream()
                        .filter(each -> each.address().isSix() == address.isSix())
                        .toList();
        CommandFailed.require(
                own.stream().noneMatch(each -> each.address().equals(address)),
                address + " is its own address, which clients use without --address");
        CommandFailed.require(
                own.stream()
                        .anyMatch(each ->
                                each.address()
                                        .network(each.prefixLength())
                                        .equals(address.network(each.prefixLength()))),
                address + " is in none of its networks");
    }

    private static void requireSameUids(List<String> owners) throws IOException, CommandFailed {
        for (String owner : owners) {
            requireSameUid(owner.split(":", 2)[1], owner.split(":", 2)[0]);
        }
    }

    /**
     * A missing account is no obstacle, because a node without the application can still keep its
     * data.
     */
    private static void requireSameUid(String name, String uid) throws IOException, CommandFailed {
        Program.Result here = Program.of("id", "-u", "--", name).run(Nodes.QUERY_TIMEOUT);
        if (!name.isEmpty() && here.succeeded() && !here.output().strip().equals(uid)) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "%s has the uid %s there, but %s in the data"
                                    .formatted(name, here.output().strip(), uid))
                    .advise(
                            "on that node, run %s",
                            "safekit -r setids "
                                    + CommandText.shellWord("user:" + name + ":" + uid));
        }
    }

    private ReplicaStore describe(ReplicaPlan plan) throws IOException {
        PointStore store = StoreVolume.of(plan).open();
        VolumeSpace space = store.space();
        List<RecoveryPoint> points = store.points();
        return new ReplicaStore(
                store.root().toString(),
                space.totalBytes(),
                space.freeBytes(),
                points.stream().map(RecoveryPoint::time).toList(),
                points.stream().filter(RecoveryPoint::isKept).map(RecoveryPoint::time).toList(),
                replicas.marks(plan.module()));
    }

    private void remove(Call call) throws IOException, CommandFailed {
        String module = call.module();
        Map<String, String> unreachable = replicas.entries().exchangeWithAll();
        ReplicaPlan plan = replicas.find(module);
        if (plan == null) {
            if (call.has(ReplicaOperations.FORCE)) {
                replicas.setPromotion(module, null);
            }
            call.step(nodes.context().installed(call).name() + " has no replica");
            return;
        }
        boolean isLost = unreachable.containsKey(plan.node());
        if (!(isLost && call.has(ReplicaOperations.FORCE))) {
            replicas.requireNotPromoted(module);
        }
        boolean deletes = call.has(ReplicaOperations.DELETE);
        if (deletes && isLost) {
            throw new CommandFailed(Code.UNREACHABLE, plan.node() + " cannot be reached")
                    .advise("without --delete, the command leaves its recovery points there");
        }
        replicas.setPlan(module, null);
        if (isLost && call.has(ReplicaOperations.FORCE)) {
            replicas.setPromotion(module, null);
        }
        replicas.entries().distribute(call);
        if (deletes) {
            nodes.run(
                    plan.node(),
                    ReplicaOperations.DISCARD
                            .arguments()
                            .with(ReplicaOperations.VALUE, Json.write(plan)));
        }
        call.step(
                "%s no longer has a replica. Its recovery points %s %s on %s"
                        .formatted(
                                module,
                                deletes ? "were deleted from" : "stay in",
                                plan.directory(),
                                plan.node()));
    }

    private void discard(Call call) throws IOException, CommandFailed {
        ReplicaPlan plan = Json.read(ReplicaPlan.class, call.get(ReplicaOperations.VALUE));
        site.exclusively(
                plan.module(),
                () -> {
                    CommandFailed.require(
                            replicas.find(plan.module()) == null, "the replica is still in use");
                    site.reconcile(plan);
                    StoreVolume.of(plan).delete();
                });
    }

    void prune(ReplicaPlan plan, Call call) throws IOException, CommandFailed {
        CommandFailed.require(
                call.has(ReplicaOperations.BEFORE) || call.has(ReplicaOperations.KEPT),
                "replica prune needs --before or --kept");
        PointStore store = StoreVolume.of(plan).open();
        List<RecoveryPoint> points = store.points();
        var old = new ArrayList<RecoveryPoint>();
        if (call.has(ReplicaOperations.BEFORE)) {
            long limit = PointChoice.past(call.get(ReplicaOperations.BEFORE)).toEpochMilli();
            PointTimes.before(limit, points, System.currentTimeMillis()).stream()
                    .filter(each -> !each.isKept())
                    .forEach(old::add);
        }
        if (call.has(ReplicaOperations.KEPT)) {
            points.stream().skip(1).filter(RecoveryPoint::isKept).forEach(old::add);
            if (!points.isEmpty() && points.getFirst().isKept()) {
                call.warnWithLabel("the newest point stays, until the pair has sent a later one");
            }
        }
        int deleted = 0;
        for (RecoveryPoint each : old) {
            deleted += store.delete(each) ? 1 : 0;
        }
        Tool.run("btrfs", "filesystem", "sync", store.root());
        call.step(
                "Recovery points deleted: %d. Their space becomes free in the background"
                        .formatted(deleted));
    }
}
