package safekit.node.home;

import java.nio.file.Path;

/**
 * The files of one module: the configuration that administrators edit, the active one, and working
 * files.
 */
public record ModuleHome(Home home, String name) {
    /** The configuration that administrators edit: {@code SAFE/modules/AM}. */
    public Path current() {
        return home.safe().resolve("modules").resolve(name);
    }

    /** The userconfig.xml that administrators edit. */
    public Path userconfig() {
        return current().resolve("conf/userconfig.xml");
    }

    /** The configuration that is in effect: {@code SAFE/private/modules/AM}. */
    public Path active() {
        return home.safe().resolve("private/modules").resolve(name);
    }

    /** SAFEUSERBIN: the scripts in effect. */
    public Path userBin() {
        return active().resolve("bin");
    }

    /** SAFEUSERCONF: the configuration files in effect. */
    public Path userConf() {
        return active().resolve("conf");
    }

    /** The userconfig.xml in effect, after its macros were replaced. */
    public Path safeconf() {
        return userConf().resolve("safeconf.xml");
    }

    /** SAFEUSERVAR: working files. */
    public Path userVar() {
        return home.var().resolve("modules").resolve(name);
    }

    /** The log of the module. */
    public Path log() {
        return userVar().resolve("log.db");
    }

    /** The resources of the module. */
    public Path resources() {
        return userVar().resolve("resource.db");
    }

    /** The file of the {@link safekit.node.store.GenerationFile generation record}. */
    public Path generationSlots() {
        return userVar().resolve("generation");
    }

    /**
     * This file exists while an administrator may change the replicated data ({@code safekit rfs
     * open}).
     */
    public Path opened() {
        return userVar().resolve("rfs.open");
    }

    /** This file exists from the first copy of an import until its application starts. */
    public Path pendingImport() {
        return userVar().resolve("import/pending");
    }

    /**
     * This file exists while a restore replaces the replicated data, and has the backup's id and,
     * once they are safe, the place of the previous files.
     */
    public Path restoring() {
        return userVar().resolve("restore.incomplete");
    }

    /**
     * This file exists during {@code module release}, and names the node that keeps the
     * application.
     */
    public Path releasing() {
        return userVar().resolve("release.incomplete");
    }

    /**
     * This file exists while the application runs at another site, and says why the module must not
     * start.
     */
    public Path moved() {
        return userVar().resolve("replica.moved");
    }

    /** Exists if this module runs the application of another one on its replica. */
    public Path replicaSite() {
        return userVar().resolve("replica.site");
    }

    /** This file names the node that has the module's replica. */
    public Path replicaNode() {
        return userVar().resolve("replica.node");
    }

    /** The active configuration, packed for the replica. */
    public Path replicaArchive() {
        return userVar().resolve("replica.safe");
    }

    /**
     * This file proves that the other site has everything that the stopped application has written.
     * It has the time of that recovery point.
     */
    public Path flushed() {
        return userVar().resolve("replica.flushed");
    }

    /** The active configuration, packed for the history. */
    public Path historyArchive() {
        return userVar().resolve("history.safe");
    }

    /** While the process in this file lives, the next mount waits for the patch of a rollback. */
    public Path rollbackRequest() {
        return userVar().resolve("rollback.request");
    }

    /** The patch of a rollback while it is written. */
    public Path rollbackDraft() {
        return userVar().resolve("rollback.draft");
    }

    /** The complete draft, for the waiting mount with this id. */
    public Path rollbackOffer(long id) {
        return userVar().resolve("rollback.draft." + id);
    }

    /** This file has the receipt of the directories that the patch of a rollback is for. */
    public Path rollbackNumber() {
        return userVar().resolve("rollback.number");
    }

    /** The patch of a rollback, which must be applied before anything uses the files. */
    public Path rollbackPatch() {
        return userVar().resolve("rollback.patch");
    }

    /** The directory of the extent logs and the fine map. */
    public Path extentLogs() {
        return userVar().resolve("extents");
    }

    /** Files of a split brain's loser that a resync overwrote. */
    public Path quarantine() {
        return userVar().resolve("quarantine");
    }

    /** This file exists while the applications of this class see virtual host names. */
    public Path virtualHostShown(String activationClass) {
        return userVar().resolve("vhost." + activationClass);
    }

    /**
     * The file that the module process locks while it runs. It names the process and its
     * incarnation.
     */
    public Path lock() {
        return userVar().resolve("module.lock");
    }

    /** The socket on which the module process listens to safeadmin. */
    public Path socket() {
        return userVar().resolve("module.sock");
    }
}
