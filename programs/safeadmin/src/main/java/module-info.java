import org.jspecify.annotations.NullMarked;

/** The daemon safeadmin, which runs once on each node. */
@NullMarked
module safekit.node.admin {
    // Only for the tests, which run HTTP servers.
    requires static jdk.httpserver;
    requires java.net.http;
    requires bcrypt;
    requires com.nimbusds.jose.jwt;
    requires json.smart;
    requires oauth2.oidc.sdk;
    requires org.apache.commons.codec;
    requires safekit.node;
    requires safekit.replication;
    requires tools.jackson.jr.ob;
    requires unboundid.ldapsdk;

    opens safekit.node.admin.backup to
            tools.jackson.jr.ob;
    opens safekit.node.admin.coverage to
            tools.jackson.jr.ob;
    opens safekit.node.admin.notification to
            tools.jackson.jr.ob;
    opens safekit.node.admin.drill.sandbox to
            tools.jackson.jr.ob;
    opens safekit.node.admin.web.account to
            tools.jackson.jr.ob;
    opens safekit.node.admin.platform.store to
            tools.jackson.jr.ob;
}
