package safekit.node.admin.data;

import static java.lang.System.Logger.Level.INFO;
import static safekit.api.catalog.ReplicationOperations.ACL_FILES;
import static safekit.api.catalog.ReplicationOperations.MERGE_ACLS;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.replication.volume.FileAcls;
import safekit.linux.concurrent.Deadline;
import safekit.linux.concurrent.PeriodicTask;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.supervision.ModuleStates;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.node.setup.ActiveConfig;
import safekit.node.store.AclState;

/**
 * Makes the ACLs of a mirror equal, once after an upgrade from a release that did not replicate
 * them. Either node may have the only copy of an ACL, so each sends its own to the primary, which
 * sets them through its mount. See {@link AclState}.
 */
final class AclMerge implements ProblemBoard.Source, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(AclMerge.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

    private final DaemonContext context;
    private final PeriodicTask task = new PeriodicTask("merges ACLs", INTERVAL, this::runIfDue);
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();

    /**
     * @param repeated whether the previous attempt failed too. One failure may be a switchover
     */
    private record Failure(String cause, boolean repeated, Deadline retry) {}

    AclMerge(DaemonContext context) {
        this.context = context;
    }

    void start() {
        task.startAfter(INTERVAL);
    }

    @Override
    public void close() {
        task.close();
    }

    private void runIfDue() {
        List<String> modules;
        try {
            modules = context.modules().configured();
        } catch (IOException e) {
            LOG.log(INFO, "the modules cannot be listed: {0}", e);
            return;
        }
        failures.keySet().retainAll(modules);
        for (String name : modules) {
            Failure last = failures.get(name);
            if (last != null && !last.retry().hasPassed()) {
                continue;
            }
            try {
                sendOwn(context.modules().home(name));
                failures.remove(name);
            } catch (IOException | CommandFailed e) {
                LOG.log(INFO, "the ACLs of {0} are not merged yet: {1}", name, e.getMessage());
                Duration pause = last == null ? Duration.ZERO : PAUSE_AFTER_FAILURE;
                failures.put(
                        name,
                        new Failure("" + e.getMessage(), last != null, Deadline.after(pause)));
            }
        }
    }

    private void sendOwn(ModuleHome module) throws IOException, CommandFailed {
        if (AclState.of(module) != AclState.OWN) {
            return;
        }
        DisplayState state = context.states().of(module.name());
        boolean isPrimary = state.state() == ModuleState.PRIM;
        if (!isPrimary && !ModuleStates.isSecondary(state)) {
            return;
        }
        Optional<String> peer = context.nodes().peerOf(module);
        if (peer.isEmpty() || !areUpgraded(module, peer.get())) {
            return;
        }
        for (AclFiles files : directories(module)) {
            files.find(found -> {
                if (isPrimary) {
                    merge(module, found);
                } else {
                    send(module, found, peer.get());
                }
            });
        }
        AclState.SHARED.store(module);
        LOG.log(INFO, "the ACLs of {0} are merged", module.name());
    }

    /** A secondary or a replica of protocol level 1 would drop the ACLs that it receives. */
    private boolean areUpgraded(ModuleHome module, String peer) throws IOException, CommandFailed {
        for (var table : context.nodes().tables()) {
            String node = table.confinfo().node();
            try {
                if (!node.equals(peer) && !mayBegin(module, node)) {
                    return false;
                }
            } catch (IOException | CommandFailed _) {
                // It is down, or does not have the module. The pair does not wait for it.
            }
        }
        return mayBegin(module, peer);
    }

    private boolean mayBegin(ModuleHome module, String node) throws IOException, CommandFailed {
        if (!context.client().supports(node, MERGE_ACLS)) {
            return false;
        }
        String _ = context.client().run(node, MERGE_ACLS.forModule(module.name()), PROBE_TIMEOUT);
        return true;
    }

    private void send(ModuleHome module, List<FileAcls> files, String primary)
            throws IOException, CommandFailed {
        String words = files.stream().map(FileAcls::word).collect(Collectors.joining(" "));
        var request = MERGE_ACLS.forModule(module.name()).with(ACL_FILES, words);
        String _ = context.client().run(primary, request, TIMEOUT);
    }

    /** Handles the files of the secondary, or a node's question whether it may begin. */
    void receive(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.configured(call);
        if (AclState.of(module) == AclState.UNKNOWN) {
            throw new CommandFailed(
                    Code.CONFLICT, module.name() + " has not been restarted since the upgrade");
        }
        if (call.has(ACL_FILES)) {
            merge(module, parse(call.text(ACL_FILES)));
        } else if (isPrimary(module)) {
            // Even data that this release has created may have had a secondary of an earlier one.
            AclState.OWN.store(module);
        }
    }

    private static List<FileAcls> parse(String words) throws CommandFailed {
        try {
            return List.of(words.split(" ", -1)).stream().map(FileAcls::parse).toList();
        } catch (IllegalArgumentException malformed) {
            throw new CommandFailed(Code.FAILED, "malformed ACLs: " + malformed.getMessage());
        }
    }

    private boolean isPrimary(ModuleHome module) throws IOException {
        return context.states().of(module.name()).state() == ModuleState.PRIM;
    }

    private void merge(ModuleHome module, List<FileAcls> copies) throws IOException, CommandFailed {
        if (!isPrimary(module)) {
            throw new CommandFailed(Code.CONFLICT, module.name() + " is no longer PRIM");
        }
        for (AclFiles files : directories(module)) {
            for (FileAcls copy : copies) {
                files.merge(copy);
            }
        }
    }

    /** An image has always carried its ACLs in its blocks. */
    private static List<AclFiles> directories(ModuleHome module) throws IOException {
        return ActiveConfig.read(module).directories().stream()
                .filter(directory -> !directory.hasImage())
                .map(AclFiles::new)
                .toList();
    }

    @Override
    public List<Problem> find() {
        return failures.entrySet().stream()
                .filter(each -> each.getValue().repeated())
                .map(each ->
                        ProblemCode.CHECK_FAILED
                                .here()
                                .in(each.getKey())
                                .about("whether both nodes have the same ACLs")
                                .with("error", each.getValue().cause())
                                .fixedBy("safekit rfsverify -m " + each.getKey()))
                .toList();
    }
}
