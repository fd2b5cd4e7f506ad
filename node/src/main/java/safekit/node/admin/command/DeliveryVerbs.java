package safekit.node.admin.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.core.config.module.ModuleConfig;
import safekit.core.delivery.Held;
import safekit.node.admin.install.Configuration;
import safekit.node.admin.install.Delivery;
import safekit.node.admin.install.Editions;
import safekit.node.admin.install.History;
import safekit.node.admin.install.Modules;
import safekit.node.admin.supervision.RunningModule;
import safekit.node.admin.supervision.Supervisor;
import safekit.node.cluster.ClusterCommands;
import safekit.node.disk.FileTree;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;
import safekit.node.local.Answer;

/**
 * This node's part when a configuration is given to several nodes. The node where the administrator
 * is sends these commands in order: {@code begin} reserves the module, {@code part} brings the
 * package, {@code check} tries it, {@code apply} makes it the active configuration, and {@code end}
 * or {@code undo} ends it. Until then nobody else can configure the module. After an interruption
 * this node asks for the {@code outcome} elsewhere, and then has to {@code settle} it here. Only
 * one of them changes something at a time.
 */
public final class DeliveryVerbs {
    private static final System.Logger LOG = System.getLogger(DeliveryVerbs.class.getName());

    /** The exit code of {@code outcome} while the configuration is still being given out. */
    public static final int GOES_ON = 2;

    /** When the other node has said nothing for so long, it is gone, and others may go on. */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** A busy node may count as off for a moment. It is not given up sooner than this. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long TO_CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final int PIECE = 512 << 10;

    private final Home home;
    private final Modules modules;
    private final ClusterCommands cluster;
    private final Supervisor supervisor;
    private final Configuration configuration;
    private final InstallVerbs install;
    private final Editions editions;
    private final Runnable published;
    private final Elsewhere elsewhere;
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    /** What is heard of the other nodes. */
    public interface Elsewhere {
        /** Whether nothing at all is heard of this node. */
        boolean isOff(String node);

        /**
         * The greatest edition number of this module that the other nodes tell; 0 when there is
         * none.
         */
        long edition(String module);
    }

    /** A delivery that has begun. */
    private static final class Running {
        private final String id;
        private final String author;
        private final String giver;

        /**
         * Whether this node is fetching a configuration that it missed. That ends soon, so others
         * wait for it.
         */
        private final boolean missed;

        /**
         * Whether the giving node runs an older version, which neither names itself nor numbers
         * editions.
         */
        private final boolean older;

        /** The id that the module has on the node that gives the configuration. */
        private volatile int moduleId = 1;

        private volatile long heardAt = System.nanoTime();

        Running(Invocation call) throws CommandFailed {
            id = call.required("delivery");
            author = call.author();
            giver = call.text("giver");
            missed = call.has("missed");
            older = !call.has("giver");
        }

        boolean isSilentFor(long nanos) {
            return System.nanoTime() - heardAt > nanos;
        }
    }

    /**
     * @param published tells the other nodes what this one has now
     */
    public DeliveryVerbs(
            Home home,
            Modules modules,
            ClusterCommands cluster,
            Supervisor supervisor,
            InstallVerbs install,
            Runnable published,
            Elsewhere elsewhere) {
        this.home = home;
        this.modules = modules;
        this.cluster = cluster;
        this.supervisor = supervisor;
        this.configuration = new Configuration(home, modules);
        this.install = install;
        this.editions = new Editions(home, modules);
        this.published = published;
        this.elsewhere = elsewhere;
    }

    public void register(Commands commands) {
        commands.look("delivery begin", this::begin);
        commands.look("delivery part", this::part);
        commands.look("delivery hold", this::hold);
        commands.look("delivery check", this::check);
        commands.modify("delivery apply", this::apply);
        commands.modify("delivery undo", this::undo);
        commands.look("delivery end", this::end);
        commands.query("delivery outcome", this::outcome);
        commands.modify("delivery settle", this::settle);
        commands.look("delivery copy", this::copy);
        install.reserve(
                new InstallVerbs.Reservation() {
                    @Override
                    public void check(Invocation call) throws IOException, CommandFailed {
                        refuseOthers(call);
                    }

                    @Override
                    public void changed(Invocation call) throws IOException, CommandFailed {
                        decided(call);
                    }
                });
    }

    /** Finishes what was interrupted when safeadmin died, as far as that is known here. */
    public void recover() throws IOException {
        FileTree.delete(home.var().resolve("deliveries"));
        for (String module : editions.offered()) {
            try {
                recover(module);
            } catch (IOException damaged) { // The other modules must run.
                LOG.log(System.Logger.Level.ERROR, "the offer of {0}: {1}", module, damaged);
            }
        }
        Delivery.settleAll(home, modules, editions);
    }

    private void recover(String module) throws IOException {
        Editions.Offer offer = editions.offer(module);
        switch (editions.held(module).next(Map.of())) {
            case Held.Move.Keep _ -> keep(module);
            case Held.Move.Undo _ -> {
                delivery(module).putBack(offer != null && offer.fresh());
                editions.drop(module);
            }
            default -> {} // Only other nodes know, unless one of an older version gave it.
        }
    }

    private Delivery delivery(String module) {
        return new Delivery(modules, home.module(module));
    }

    private void begin(Invocation call, Answer answer) throws IOException, CommandFailed {
        refuseOthers(call);
        String module = Modules.valid(call.module());
        var mine = new Running(call);
        Running other = running.putIfAbsent(module, mine);
        while (other != null && !other.id.equals(mine.id)) { // It came in between.
            refuseOthers(call);
            other = running.putIfAbsent(module, mine);
        }
        Files.deleteIfExists(archive(module)); // An interrupted delivery may have left it.
        Held held = editions.held(module);
        if (call.text("giver").isEmpty()) {
            decide(module);
        } else {
            rollBack(call, answer); // Nobody has confirmed it, and the next one may be refused.
        }
        if (!mine.older) { // That would show the number to its administrator.
            answer.line(Long.toString(Math.max(held.edition(), held.offered())));
        }
    }

    private static String busy(String module, Running other) {
        return "%s configures the module %s on several nodes just now: try again when that has ended"
                .formatted(other.author, module);
    }

    /**
     * Refuses to configure a module while somebody else does that on several nodes. If that other
     * node is gone, its delivery ends here: a command of this node's administrator counts more.
     */
    private void refuseOthers(Invocation call) throws IOException, CommandFailed {
        String module = call.module();
        Running other = running.get(module);
        if (other != null && other.id.equals(call.text("delivery"))) {
            return;
        }
        while (other != null && other.missed && !other.isSilentFor(TO_CATCH_UP_NANOS)) {
            LockSupport.parkNanos(POLL_NANOS);
            other = running.get(module);
        }
        if (other != null) {
            if (!other.isSilentFor(PATIENCE_NANOS) && !elsewhere.isOff(other.giver)) {
                throw new CommandFailed(busy(module, other));
            }
            running.remove(module, other);
        }
        if (!call.has("delivery")) {
            decide(module);
        }
    }

    /** Ends an interrupted delivery here, because this node's administrator works on the module. */
    private void decide(String module) throws IOException {
        if (editions.offer(module) != null) {
            delivery(module).settle();
            editions.overrule(module);
        }
    }

    /**
     * Notes that this node's administrator has changed the active configuration here only, unless
     * the command is part of a delivery.
     */
    private void decided(Invocation call) throws IOException, CommandFailed {
        if (!call.has("delivery")) {
            editions.decidedHere(call.module(), elsewhere.edition(call.module()));
        }
    }

    private Running mine(Invocation call) throws CommandFailed {
        Running found = running.get(call.module());
        if (found == null || !found.id.equals(call.required("delivery"))) {
            throw new CommandFailed(
                    "this delivery of %s has ended: give the command again"
                            .formatted(call.module()));
        }
        found.heardAt = System.nanoTime();
        return found;
    }

    private Path archive(String module) throws IOException {
        return FileTree.createPrivateDirectory(home.var().resolve("deliveries"))
                .resolve(module + ".safe");
    }

    private void part(Invocation call, Answer answer) throws IOException, CommandFailed {
        Running _ = mine(call);
        Path archive = archive(call.module());
        byte[] part = ClusterVerbs.decoded(call);
        boolean first = call.has("first");
        long size = first || !Files.exists(archive) ? 0 : Files.size(archive);
        if (size + part.length > Delivery.LARGEST) {
            Files.deleteIfExists(archive);
            throw new CommandFailed(
                    "the configuration of %s is larger than %d MiB: it is refused"
                            .formatted(call.module(), Delivery.LARGEST >> 20));
        }
        try (OutputStream out =
                Files.newOutputStream(
                        archive,
                        StandardOpenOption.CREATE,
                        first ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND)) {
            out.write(part);
        }
    }

    private Editions.Offer offer(Invocation call, boolean fresh) throws IOException, CommandFailed {
        String number = call.text("edition");
        return new Editions.Offer(
                number.matches("[0-9]{1,18}") ? Long.parseLong(number) : 0,
                call.text("giver"),
                List.of(call.text("nodes").split(",", -1)),
                fresh,
                delivery(call.module()).active());
    }

    /** Keeps the files that are edited here for nodes that get them later; changes nothing. */
    private synchronized void hold(Invocation call, Answer answer)
            throws IOException, CommandFailed {
        Running _ = mine(call);
        editions.begin(call.module(), offer(call, false));
        editions.fill(call.module(), call.request().environment());
    }

    /**
     * Checks the configuration in the package that has come; without a package, the one that
     * administrators edit on this node.
     */
    private synchronized void check(Invocation call, Answer answer)
            throws IOException, CommandFailed {
        Running mine = mine(call);
        mine.moduleId = call.number("id", 1);
        String name = call.module();
        ModuleHome module = home.module(name);
        Path archive = archive(name);
        boolean comes = Files.exists(archive);
        if (comes) {
            delivery(name).refuseEdited(archive);
        }
        editions.begin(name, offer(call, comes && !modules.isInstalled(name)));
        if (comes) {
            new Delivery(modules, module)
                    .put(archive, call.option("key"), mine.moduleId)
                    .forEach(answer::error);
            Files.delete(archive);
        }
        editions.fill(name, call.request().environment());
        ModuleConfig next =
                configuration.confcheck(
                        name, cluster.required(), call.request().environment(), answer);
        if (supervisor.runs(name)) {
            new RunningModule(name, modules, supervisor.questions(), answer)
                    .admit(modules.required(name), next);
        }
    }

    private synchronized void apply(Invocation call, Answer answer)
            throws IOException, CommandFailed {
        Running mine = mine(call);
        try {
            delivery(call.module()).prepareWayBack();
            install.configure(call.with("id", Integer.toString(mine.moduleId)), answer);
        } finally {
            mine.heardAt = System.nanoTime();
        }
    }

    private synchronized void undo(Invocation call, Answer answer)
            throws IOException, CommandFailed {
        Running mine = mine(call);
        rollBack(call, answer);
        running.remove(call.module(), mine);
    }

    /** Goes back to the configuration that was active before the offer, and to its files. */
    private synchronized void rollBack(Invocation call, Answer answer)
            throws IOException, CommandFailed {
        String name = call.module();
        Files.deleteIfExists(archive(name));
        Editions.Offer offer = editions.offer(name);
        if (offer == null) {
            return;
        }
        Delivery delivery = delivery(name);
        if (editions.isApplied(name, offer) && delivery.isEdited()) {
            new History(home).keep(home.module(name), call.author() + " (not applied)");
        }
        if (!editions.isApplied(name, offer)) {
            delivery.putBack(offer.fresh());
        } else if (offer.before().isEmpty()) {
            install.deconfigure(call, answer);
            delivery.putBack(offer.fresh());
        } else {
            delivery.putBack(false);
            install.configure(call.withVariables(editions.formerVariables(name)), answer);
        }
        editions.drop(name);
    }

    private synchronized void end(Invocation call, Answer answer)
            throws IOException, CommandFailed {
        Running mine = mine(call);
        keep(call.module());
        running.remove(call.module(), mine);
        published.run();
    }

    private void keep(String module) throws IOException {
        delivery(module).keep();
        editions.keep(module);
    }

    /** Says whether a delivery goes on here, and which edition this node has. */
    private int outcome(Invocation call, Answer answer) throws IOException, CommandFailed {
        answer.line(Long.toString(editions.held(call.module()).edition()));
        return running.containsKey(call.module()) ? GOES_ON : 0;
    }

    /** Ends an interrupted delivery, when it is known what became of it on the other nodes. */
    private synchronized void settle(Invocation call, Answer answer)
            throws IOException, CommandFailed {
        String module = call.module();
        Running ending = running.get(module);
        String seen = call.option("stage");
        if (seen != null && !seen.equals(stage(module))) {
            return; // It has gone on meanwhile, or the next one has begun.
        }
        if (call.text("keep").equals("on")) {
            keep(module);
        } else {
            rollBack(call, answer);
        }
        if (ending != null) {
            running.remove(module, ending);
        }
        published.run();
    }

    /** Gives another node the edition that it missed. */
    private void copy(Invocation call, Answer answer) throws IOException, CommandFailed {
        Editions.Stored stored = editions.stored(call.module());
        if (stored == null) {
            throw new CommandFailed(
                    "this node has no configuration of %s for others".formatted(call.module()));
        }
        Delivery.Content content = stored.content();
        answer.line(Long.toString(stored.number()));
        answer.line(String.join(",", stored.nodes()));
        answer.line(Integer.toString(content.id()));
        answer.line(content.key());
        answer.line(stored.variables().print());
        try (InputStream archive = Files.newInputStream(content.archive())) {
            for (byte[] piece = archive.readNBytes(PIECE);
                    piece.length > 0;
                    piece = archive.readNBytes(PIECE)) {
                answer.line(Base64.getEncoder().encodeToString(piece));
            }
        }
    }

    /** Packs the module's edited configuration, to be sent to other nodes. */
    public Delivery.Content pack(String name) throws IOException, CommandFailed {
        return Delivery.Content.of(home, modules, modules.required(name));
    }

    /** Whether a delivery has begun here, and the node that gives it is still at work. */
    public boolean goesOn(String module) {
        Running begun = running.get(module);
        if (begun == null) {
            return false;
        }
        boolean heard = !begun.older && !elsewhere.isOff(begun.giver);
        return !begun.isSilentFor(heard ? PATIENCE_NANOS : GRACE_NANOS);
    }

    /** Whether an interrupted delivery waits for a node that is off. */
    public boolean isOrphan(String module, Editions.Offer offer) {
        return elsewhere.isOff(offer.giver()) && !"".equals(giver(module));
    }

    /** A text that changes whenever a delivery of the module begins, goes on or ends. */
    public String stage(String module) throws IOException {
        Running begun = running.get(module);
        return (begun == null ? "" : begun.id) + editions.held(module);
    }

    /** What this node holds of the configurations that several nodes got. */
    public Editions editions() {
        return editions;
    }

    /**
     * The node that has begun to give the module's configuration to others and has not ended that
     * here: empty for this one, null when there is none.
     */
    public @Nullable String giver(String module) {
        Running begun = running.get(module);
        return begun == null ? null : begun.giver;
    }
}
