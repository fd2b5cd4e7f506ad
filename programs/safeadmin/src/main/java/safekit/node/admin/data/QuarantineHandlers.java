package safekit.node.admin.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.api.catalog.QuarantineOperations;
import safekit.api.data.QuarantineContents;
import safekit.api.data.QuarantineList;
import safekit.api.data.RestoredFiles;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.status.QuarantineProblems;
import safekit.core.replication.quarantine.Manifest;
import safekit.core.replication.quarantine.ManifestLine;
import safekit.core.replication.quarantine.QuarantineReason;
import safekit.linux.file.FileTree;
import safekit.linux.file.PinnedPath;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.volume.RestoreTarget;
import safekit.node.home.ModuleHome;
import safekit.node.problem.ProblemBoard;
import safekit.replication.quarantine.Quarantines;
import safekit.replication.quarantine.Restorer;

/**
 * Manages quarantines. A quarantine holds files of this node that a resync replaced and the other
 * node never had (docs/decisions/017-quarantine.md).
 */
record QuarantineHandlers(DaemonContext context, ProblemBoard board) {
    private static final String ALL = "all";

    void register(Handlers handlers) {
        handlers.add(QuarantineOperations.LIST, this::list);
        handlers.add(QuarantineOperations.SHOW, this::show);
        handlers.add(QuarantineOperations.RESTORE, this::restore);
        handlers.addAction(QuarantineOperations.ACKNOWLEDGE, this::acknowledge);
        handlers.addAction(QuarantineOperations.PURGE, this::purge);
        board.addSource("the quarantines", this::problems);
    }

    /** What status reports about the quarantines that nobody has acknowledged. */
    private List<Problem> problems() throws IOException {
        var problems = new ArrayList<Problem>();
        for (String module : context.modules().installed().keySet()) {
            var all = new Quarantines(context.home().module(module).quarantine());
            var open = new TreeMap<String, QuarantineReason>();
            for (String id : all.ids()) {
                if (!all.isAcknowledged(id)) {
                    all.reason(id).ifPresent(reason -> open.put(id, reason));
                }
            }
            problems.addAll(QuarantineProblems.of(module, open));
        }
        return problems;
    }

    private void acknowledge(Call call) throws IOException, CommandFailed {
        Quarantines all = of(call);
        boolean every =
                !call.has(QuarantineOperations.IDS)
                        || call.text(QuarantineOperations.IDS).equals(ALL);
        List<String> ids = every ? all.ids() : List.of(existingId(all, call));
        for (String id : ids) {
            all.acknowledge(id);
            call.step("acknowledged " + id);
        }
        if (ids.isEmpty()) {
            call.step("%s has no quarantine on this node".formatted(call.module()));
        }
    }

    private Quarantines of(Call call) throws IOException, CommandFailed {
        return new Quarantines(context.installed(call).quarantine());
    }

    private QuarantineList list(Call call) throws IOException, CommandFailed {
        Quarantines all = of(call);
        var entries = new ArrayList<QuarantineList.Entry>();
        for (String id : all.ids()) {
            boolean acknowledged = all.isAcknowledged(id);
            try {
                entries.add(
                        new QuarantineList.Entry(id, acknowledged, summary(all.read(id)), null));
            } catch (IOException unreadable) {
                // A power failure can leave one without a manifest, which must not hide the others.
                String why = String.valueOf(unreadable.getMessage());
                entries.add(new QuarantineList.Entry(id, acknowledged, null, why));
            }
        }
        return new QuarantineList(entries);
    }

    private static QuarantineList.Summary summary(Manifest manifest) {
        return new QuarantineList.Summary(
                QuarantineReason.of(manifest.heading()),
                manifest.kept().size(),
                manifest.bytes(),
                manifest.lostBytes(),
                manifest.complete());
    }

    private QuarantineContents show(Call call) throws IOException, CommandFailed {
        Quarantines all = of(call);
        String id = existingId(all, call);
        Manifest manifest = all.read(id);
        ManifestLine.Heading heading = manifest.heading();
        return new QuarantineContents(
                id,
                heading.begun(),
                heading.reason(),
                "%016x".formatted(heading.own()),
                "%016x".formatted(heading.other()),
                scope(heading),
                summary(manifest),
                manifest.kept().values().stream().map(kept -> file(manifest, kept)).toList(),
                manifest.removed().stream().map(name -> Quarantines.path(manifest, name)).toList());
    }

    private static QuarantineContents.Scope scope(ManifestLine.Heading heading) {
        if (QuarantineReason.of(heading) == QuarantineReason.FIRST_RESYNC) {
            return QuarantineContents.Scope.ALL;
        }
        return heading.byFile()
                ? QuarantineContents.Scope.OVERWRITTEN
                : QuarantineContents.Scope.CHANGED;
    }

    private static QuarantineContents.File file(Manifest manifest, ManifestLine.Kept kept) {
        long bytes =
                manifest.zones(kept.number()).stream().mapToLong(ManifestLine.Zone::length).sum();
        return new QuarantineContents.File(
                Quarantines.path(manifest, kept),
                kept.kind().name().toLowerCase(Locale.ROOT),
                kept.mode(),
                kept.uid(),
                kept.gid(),
                Instant.ofEpochSecond(kept.modified().seconds()).toString(),
                kept.size(),
                manifest.whole(kept.number()) ? null : bytes);
    }

    /**
     * Writes the files with their owners and permissions into an empty directory. So only root may
     * choose that directory.
     */
    private RestoredFiles restore(Call call) throws IOException, CommandFailed {
        boolean isChosen = call.has(QuarantineOperations.DIRECTORY);
        if (isChosen && !call.caller().isRoot()) {
            throw new CommandFailed(Code.FORBIDDEN, "restore sets the owners of files")
                    .because("only root may do that");
        }
        Quarantines all = of(call);
        String id = existingId(all, call);
        Path to =
                isChosen
                        ? call.path(QuarantineOperations.DIRECTORY)
                        : defaultDirectory(call.module(), id, all.read(id).bytes());
        if (!RestoreTarget.isFree(to)) {
            throw new CommandFailed(Code.CONFLICT, to + " is not empty")
                    .because("nothing is written over files");
        }
        try (PinnedPath target = RestoreTarget.open(to)) {
            refuseReplicated(target.realPath());
            RestoreTarget.makePrivate(target, call);
            int files = new Restorer(all, id, target, call::step).restore();
            call.step("restored %d files of %s below %s".formatted(files, id, target));
            return new RestoredFiles(target.toString(), files);
        }
    }

    /** Only root can reach it. A copy must not fill SAFEVAR, which running modules write to. */
    private Path defaultDirectory(String module, String id, long bytes)
            throws IOException, CommandFailed {
        Path parent = FileTree.createPrivateDirectory(context.home().var().resolve("restored"));
        if (bytes > Files.getFileStore(parent).getUsableSpace() / 2) {
            throw new CommandFailed(
                            Code.TOO_LARGE,
                            "the quarantine %s is too large for %s".formatted(id, parent))
                    .because("it would take more than half of the free space")
                    .advise(
                            "as root, choose another file system with %s",
                            "safekit quarantine restore %s DIRECTORY -m %s".formatted(id, module));
        }
        return parent.resolve(module + "-" + id);
    }

    private void refuseReplicated(Path to) throws IOException, CommandFailed {
        for (String name : context.modules().configured()) {
            ModuleConfig config = context.modules().active(name);
            List<ReplicatedDirectory> directories =
                    config == null ? List.of() : config.directories();
            for (ReplicatedDirectory each : directories) {
                Path directory = Path.of(each.directory());
                if (to.startsWith(Files.exists(directory) ? directory.toRealPath() : directory)) {
                    throw CommandFailed.invalid(
                            "%s is inside %s, which the module %s replicates"
                                    .formatted(to, directory, name));
                }
            }
        }
    }

    private void purge(Call call) throws IOException, CommandFailed {
        ModuleHome module = context.installed(call);
        Quarantines all = of(call);
        boolean every = call.text(QuarantineOperations.IDS).equals(ALL);
        List<String> ids = every ? all.ids() : List.of(existingId(all, call));
        if (every && !call.has(QuarantineOperations.CONFIRMED)) {
            throw CommandFailed.invalid(
                            "this removes %d quarantines for ever".formatted(ids.size()))
                    .advise("%s", "safekit quarantine purge all yes -m " + module.name());
        }
        for (String id : ids) {
            if (context.runs(module.name()) && !all.complete(id)) {
                throw new CommandFailed(
                                Code.CONFLICT,
                                "the quarantine %s may still be receiving files".formatted(id))
                        .advise(
                                "stop the module first with %s",
                                "safekit stop -m " + module.name());
            }
            all.purge(id);
            call.step("purged " + id);
        }
    }

    private static String existingId(Quarantines all, Call call) throws IOException, CommandFailed {
        String id = call.get(QuarantineOperations.ID);
        List<String> ids = all.ids();
        if (!ids.contains(id)) {
            String known = ids.isEmpty() ? "" : "; there are " + String.join(", ", ids);
            throw new CommandFailed(
                    Code.NOT_FOUND,
                    "there is no quarantine '%s' on this node%s".formatted(id, known));
        }
        return id;
    }
}
