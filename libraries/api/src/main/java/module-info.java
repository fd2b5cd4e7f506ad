import org.jspecify.annotations.NullMarked;

/**
 * The operations that safeadmin offers: their names, parameters, results and required roles. The
 * command line and every other client are built from this catalog.
 */
@NullMarked
module safekit.api {
    requires static transitive org.jspecify;
    requires transitive safekit.core;

    exports safekit.api;
    exports safekit.api.account;
    exports safekit.api.backup;
    exports safekit.api.catalog;
    exports safekit.api.config;
    exports safekit.api.cluster;
    exports safekit.api.init;
    exports safekit.api.control;
    exports safekit.api.data;
    exports safekit.api.drill;
    exports safekit.api.history;
    exports safekit.api.job;
    exports safekit.api.level;
    exports safekit.api.monitoring;
    exports safekit.api.notification;
    exports safekit.api.release;
    exports safekit.api.remedy;
    exports safekit.api.replica;
    exports safekit.api.replication;
    exports safekit.api.event;
    exports safekit.api.support;
    exports safekit.api.web;
}
