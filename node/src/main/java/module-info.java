import org.jspecify.annotations.NullMarked;

/** The daemon safeadmin and the module process. */
@NullMarked
module safekit.node {
    requires static transitive org.jspecify;
    requires java.net.http;
    requires transitive java.sql;
    requires bcrypt;
    requires com.nimbusds.jose.jwt;
    requires jdk.httpserver;
    requires jdk.net;
    requires json.smart;
    requires oauth2.oidc.sdk;
    requires org.apache.commons.codec;
    requires org.xerial.sqlitejdbc;
    requires transitive safekit.api;
    requires transitive safekit.core;
    requires transitive safekit.linux;
    requires safekit.replication;
    requires tools.jackson.jr.ob;
    requires unboundid.ldapsdk;

    exports safekit.node.home;
    exports safekit.node.store;

    opens safekit.node.admin.notification to
            tools.jackson.jr.ob;
    opens safekit.node.admin.web.account to
            tools.jackson.jr.ob;
}
