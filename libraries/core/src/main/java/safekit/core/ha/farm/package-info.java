/**
 * Decides which nodes belong to a farm or to the cluster, and which node of a farm answers which
 * clients (docs/design/farms.md, docs/manual/addresses.md).
 */
package safekit.core.ha.farm;
