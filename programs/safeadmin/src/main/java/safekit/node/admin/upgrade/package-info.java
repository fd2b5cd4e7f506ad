/**
 * The last step of {@code safekit upgrade run}, which brings safer defaults to existing set-ups.
 */
package safekit.node.admin.upgrade;
