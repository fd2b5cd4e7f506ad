import org.jspecify.annotations.NullMarked;

/** The daemon safeadmin, which runs once on each node. It is open for the JSON library. */
@NullMarked
open module safekit.node.admin {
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
}
