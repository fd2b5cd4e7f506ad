import org.jspecify.annotations.NullMarked;

/**
 * Makes all decisions of SafeKit. Nothing here uses a clock, thread, random number, socket or file,
 * so the same input always gives the same decision, in the product and in the simulator.
 */
@NullMarked
module safekit.core {
    requires static transitive org.jspecify;
    // Only for the tests, which compare our XML reader with another one.
    requires static java.xml;

    exports safekit.core.base;
    exports safekit.core.config;
    exports safekit.core.config.cluster;
    exports safekit.core.config.compare;
    exports safekit.core.config.delivery;
    exports safekit.core.config.init;
    exports safekit.core.config.module;
    exports safekit.core.config.module.address;
    exports safekit.core.config.module.application;
    exports safekit.core.config.module.checker;
    exports safekit.core.config.module.network;
    exports safekit.core.config.module.replication;
    exports safekit.core.config.module.service;
    exports safekit.core.config.risk;
    exports safekit.core.config.upgrade;
    exports safekit.core.config.xml;
    exports safekit.core.diagnostics.anonymize;
    exports safekit.core.diagnostics.firewall;
    exports safekit.core.diagnostics.health;
    exports safekit.core.diagnostics.message;
    exports safekit.core.diagnostics.metrics;
    exports safekit.core.diagnostics.notification;
    exports safekit.core.diagnostics.problem;
    exports safekit.core.diagnostics.snmp;
    exports safekit.core.diagnostics.status;
    exports safekit.core.diagnostics.support;
    exports safekit.core.diagnostics.why;
    exports safekit.core.ha.balance;
    exports safekit.core.ha.checker;
    exports safekit.core.ha.drill;
    exports safekit.core.ha.failover;
    exports safekit.core.ha.farm;
    exports safekit.core.ha.generation;
    exports safekit.core.ha.light;
    exports safekit.core.ha.maintenance;
    exports safekit.core.ha.maxloop;
    exports safekit.core.ha.mirror;
    exports safekit.core.ha.protection;
    exports safekit.core.ha.recovery;
    exports safekit.core.ha.release;
    exports safekit.core.ha.script;
    exports safekit.core.ha.site;
    exports safekit.core.imports;
    exports safekit.core.protocol.bytes;
    exports safekit.core.protocol.link;
    exports safekit.core.protocol.local;
    exports safekit.core.protocol.wire;
    exports safekit.core.replication;
    exports safekit.core.replication.backup;
    exports safekit.core.replication.coverage;
    exports safekit.core.replication.quarantine;
    exports safekit.core.replication.replica;
    exports safekit.core.replication.volume;
    exports safekit.core.web;
}
