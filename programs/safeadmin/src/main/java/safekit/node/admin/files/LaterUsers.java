package safekit.node.admin.files;

import static java.lang.System.Logger.Level.WARNING;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.catalog.ChangeOperations;
import safekit.api.catalog.ServiceOperations;
import safekit.api.control.ChangePlan;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.base.Substate;
import safekit.core.config.init.ServiceDescription;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.Paths;
import safekit.core.replication.coverage.SyncedFile;
import safekit.node.admin.coverage.StandbyFiles;
import safekit.node.admin.platform.DaemonContext;
import safekit.node.admin.platform.module.ServiceTemplate;
import safekit.node.errd.ModuleServices;

/**
 * Protects the users whom a service gets after {@code init}: syncs their passwords, and replicates
 * their directories at a moment when that restarts nothing.
 */
record LaterUsers(DaemonContext context, FilesFeature files) {
    static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final System.Logger LOG = System.getLogger(LaterUsers.class.getName());
    private static final DisplayState PRIMARY = new DisplayState(ModuleState.PRIM, Substate.Ready);

    void protectAll() {
        try {
            for (String module : context.modules().configured()) {
                ModuleConfig config = context.modules().readable(module);
                if (config != null
                        && config.rfs() != null
                        && config.replication().fileStore().isPresent()
                        && context.states().of(module).equals(PRIMARY)) {
                    protect(module, config);
                }
            }
        } catch (IOException e) {
            LOG.log(WARNING, "cannot look for new users: {0}", e);
        }
    }

    /** Status reports a directory that is still missing, and the next round tries again. */
    private void protect(String module, ModuleConfig config) {
        try {
            for (String service : ModuleServices.started(config.user())) {
                Optional<ServiceTemplate> template = ServiceTemplate.of(context.home(), service);
                Optional<ServiceDescription> users =
                        template.isPresent() ? template.get().describeUsers() : Optional.empty();
                if (users.isPresent()) {
                    syncLogins(module, config, users.get().values("LOGIN"));
                    replicate(module, config, users.get().values("DATA"));
                }
            }
        } catch (IOException | CommandFailed e) {
            LOG.log(WARNING, "the new users of {0} are not protected yet: {1}", module, e);
        }
    }

    private void syncLogins(String module, ModuleConfig config, List<String> users)
            throws IOException, CommandFailed {
        Set<String> synced = files.pathsOf(module);
        List<String> missing =
                users.stream()
                        .map(SyncedFile.LOGIN::concat)
                        .filter(each -> !synced.contains(each) && !isLocal(each, config))
                        .toList();
        if (!missing.isEmpty()) {
            run(
                    ServiceOperations.COPY_FILES
                            .forModule(module)
                            .with(ServiceOperations.FILES, missing));
        }
    }

    private void replicate(String module, ModuleConfig config, List<String> directories)
            throws IOException, CommandFailed {
        List<String> covered = StandbyFiles.covered(context);
        var missing = new ArrayList<>(directories);
        missing.removeIf(each -> Paths.isInAny(each, covered) || isLocal(each, config));
        for (String directory : missing) {
            var add =
                    ChangeOperations.ADD_DIRECTORY
                            .forModule(module)
                            .with(ChangeOperations.DIRECTORY, directory)
                            .with(ChangeOperations.SOURCE, ownNode());
            ChangePlan plan =
                    context.client()
                            .ask(ownNode(), add.with(Common.DRY_RUN_OPTION, true), INTERVAL);
            if (plan.active().isEmpty() && plan.restarts().isEmpty()) {
                run(add.with(ChangeOperations.YES, true));
            }
        }
    }

    private static boolean isLocal(String path, ModuleConfig config) {
        return SyncedFiles.isLocal(path, config.replication().localPaths());
    }

    private void run(Arguments<?> command) throws IOException, CommandFailed {
        String _ = context.client().run(ownNode(), command.with(Common.USER, "safekit:new-users"));
    }

    private String ownNode() throws CommandFailed {
        return context.cluster().required().ownNode();
    }
}
