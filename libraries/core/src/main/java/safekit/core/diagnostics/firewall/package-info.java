/**
 * Finds the ports that a node's firewall closes to all clients. {@link IptablesRules} and {@link
 * NftRules} read the rules into {@link InputFilter}s, which follow a {@link Connection} through
 * them.
 */
@NullMarked
package safekit.core.diagnostics.firewall;

import org.jspecify.annotations.NullMarked;
