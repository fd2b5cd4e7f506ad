/**
 * Generates the nftables rules that balance a farm's traffic (docs/design/farms.md). A {@link
 * safekit.core.ha.balance.Plan} describes one interface. {@link safekit.core.ha.balance.Tables}
 * turns it into the fixed rules, and {@link safekit.core.ha.balance.Maps} fills in what changes
 * with the membership.
 */
package safekit.core.ha.balance;
