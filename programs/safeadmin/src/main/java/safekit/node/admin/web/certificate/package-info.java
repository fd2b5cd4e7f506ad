/**
 * The certificate of this node's web service. {@link Certificates} follows the files in
 * SAFE/web/conf and renews what the cluster CA has issued. Reading uses the JDK only; signing runs
 * in another process.
 */
package safekit.node.admin.web.certificate;
