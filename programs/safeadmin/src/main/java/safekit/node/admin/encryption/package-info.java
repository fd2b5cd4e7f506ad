/** Keeps data from an encrypted volume from being copied to an unencrypted one without consent. */
@NullMarked
package safekit.node.admin.encryption;

import org.jspecify.annotations.NullMarked;
