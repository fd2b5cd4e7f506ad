package safekit.node.admin.config.change;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Problem.Code;
import safekit.api.catalog.ChangeOperations;
import safekit.api.control.ChangePlan;
import safekit.core.config.init.OwnScripts;
import safekit.core.config.init.TemplateFiles;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.linux.file.PinnedPath;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.Repair;
import safekit.node.admin.platform.operation.Call;
import safekit.node.home.ModuleHome;

/** Finds what the modules of earlier releases lack, and updates those that need no restart. */
record ModuleRepairs(DaemonContext context, TemplateOrigins origins, ChangeHandlers changes) {
    /** As the earlier redis.safe has set it. */
    private static final Pattern REDIS_EVERYWHERE = Pattern.compile("(?m)^bind \"?\\* -::\\*");

    List<Repair> find(Call call) throws IOException, CommandFailed {
        var repairs = new ArrayList<Repair>();
        for (Problem notice : origins.notices()) {
            repairs.add(update(notice, call));
        }
        for (String name : context.modules().configured()) {
            ModuleHome module = context.modules().home(name);
            ModuleConfig config = context.modules().readable(name);
            if (config != null && Files.notExists(module.replicaSite())) {
                repairs.addAll(settings(module, config));
            }
        }
        return repairs;
    }

    /**
     * Edits that are merged get a restart with a rollback, unless a security fault cannot wait for
     * one. The move to stubs merges none.
     */
    private Repair update(Problem notice, Call call) throws IOException, CommandFailed {
        String name = notice.module();
        boolean unsafe = notice.code() == ProblemCode.UNSAFE_SCRIPT;
        String command = notice.remedies().getFirst().command();
        ModuleHome module = context.modules().home(name);
        TemplateOrigins.Update due = origins.of(module).orElseThrow();
        boolean getsStubs = OwnScripts.applyTo(due.origin(), due.latest());
        String obstacle =
                command.contains(" --")
                                || (!unsafe && !getsStubs && origins.hasEditedScripts(module))
                        ? "you have edited its files"
                        : obstacle(name, call);
        if (!obstacle.isEmpty()) {
            return Repair.manual(
                    "%s %s, and is not updated because %s"
                            .formatted(
                                    name,
                                    unsafe
                                            ? "has unsafe scripts"
                                            : "lacks the changes of its template",
                                    obstacle),
                    "run: " + command);
        }
        Set<String> own =
                TemplateUpdate.staying(
                                module.active(),
                                due.origin(),
                                due.latest(),
                                TemplateUpdate.Choices.NONE)
                        .scripts();
        return new Repair(
                "%s: update to the current %s, without a restart%s"
                        .formatted(
                                name,
                                notice.subject().item(),
                                own.isEmpty()
                                        ? ""
                                        : "; because of your edits, it keeps "
                                                + String.join(", ", own)),
                repairing -> {
                    if (!plan(name, repairing).stops().isEmpty()) {
                        throw new CommandFailed(Code.CONFLICT, "it needs a restart")
                                .advise("run %s", command);
                    }
                    var _ =
                            run(
                                    ChangeOperations.UPDATE
                                            .forModule(name)
                                            .with(ChangeOperations.YES, true),
                                    repairing);
                });
    }

    private String obstacle(String module, Call call) throws IOException {
        try {
            return plan(module, call).stops().isEmpty() ? "" : "that needs a restart";
        } catch (CommandFailed refused) {
            return "of this: " + refused.sentence().lines().findFirst().orElse("");
        }
    }

    private ChangePlan plan(String module, Call call) throws IOException, CommandFailed {
        return run(ChangeOperations.UPDATE.forModule(module).with(Common.DRY_RUN, true), call);
    }

    private ChangePlan run(Arguments<ChangePlan> update, Call call)
            throws IOException, CommandFailed {
        Call nested = call.nested(update);
        context.handlers().runGuards(ChangeOperations.UPDATE, nested);
        return changes.update(nested, true);
    }

    private List<Repair> settings(ModuleHome module, ModuleConfig config)
            throws IOException, CommandFailed {
        String name = module.name();
        String apply = "safekit module apply -m " + name;
        var repairs = new ArrayList<Repair>();
        TemplateOrigins.Update update = origins.of(module).orElse(null);
        Rfs rfs = config.rfs();
        if (rfs != null
                && rfs.async() != Rfs.Acknowledgement.NONE
                && (update == null || !update.isDue())) {
            repairs.add(bothDisks(module));
        }
        String everywhere = name + " listens on all addresses";
        if (Files.exists(module.active().resolve(TemplateOrigins.ALL_ADDRESSES))) {
            repairs.add(
                    Repair.manual(
                            everywhere,
                            "when its own setting has all addresses that clients use besides the virtual one, run on the primary: rm %s && %s && safekit restart -m %s"
                                    .formatted(
                                            module.current().resolve(TemplateOrigins.ALL_ADDRESSES),
                                            apply,
                                            name)));
        }
        if (update != null && update.latest().template().endsWith("/redis.safe")) {
            for (Path file : openRedisSettings(config)) {
                repairs.add(
                        Repair.manual(
                                everywhere,
                                "once it is updated, put its former addresses back into bind in %s, and run on the primary: safekit restart -m %s"
                                        .formatted(file, name)));
            }
        }
        return repairs;
    }

    /** A module that was configured before {@code async="none"} became the default. */
    private Repair bothDisks(ModuleHome module) throws IOException {
        String name = module.name();
        String xml =
                TemplateOrigins.read(module.active(), List.of(TemplateFiles.USERCONFIG))
                        .text(TemplateFiles.USERCONFIG);
        if (FilledTemplate.withBothDisks(xml).equals(xml)) {
            return Repair.manual(
                    name
                            + " has async=\"second\", so a power failure of both nodes can lose commits",
                    "write async=\"none\" stalltimeout=\"6s\" instead in %s, and run: safekit module apply -m %s"
                            .formatted(module.userconfig(), name));
        }
        var change =
                new Change(
                        "Commits wait for both disks.",
                        FilledTemplate::withBothDisks,
                        config -> config.replication().async() == Rfs.Acknowledgement.NONE,
                        false);
        return new Repair(
                name + ": make commits wait for both disks, without a restart",
                repairing -> {
                    Call nested =
                            repairing.nested(
                                    ChangeOperations.APPLY
                                            .forModule(name)
                                            .with(ChangeOperations.YES, true));
                    context.handlers().runGuards(ChangeOperations.APPLY, nested);
                    var _ = changes.run(change, nested);
                });
    }

    private static List<Path> openRedisSettings(ModuleConfig config) throws IOException {
        var found = new ArrayList<Path>();
        for (ReplicatedDirectory directory : config.directories()) {
            for (String name : List.of("redis.conf", "valkey.conf")) {
                Path file = Path.of(directory.directory(), name);
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    byte[] text = PinnedPath.read(file, TemplateOrigins.MAX_FILE_BYTES);
                    if (REDIS_EVERYWHERE
                            .matcher(new String(text, StandardCharsets.ISO_8859_1))
                            .find()) {
                        found.add(file);
                    }
                }
            }
        }
        return found;
    }
}
