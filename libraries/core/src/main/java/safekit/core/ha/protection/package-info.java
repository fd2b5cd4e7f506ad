/**
 * Protects a mirror against split brain: the choice between an arbiter and fencing, and both ends
 * of the arbiter's lock (docs/design/arbiter-and-fencing.md). {@code Permit} in {@code
 * core.ha.mirror} decides when a node needs the lock.
 */
package safekit.core.ha.protection;
