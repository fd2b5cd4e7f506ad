/** Small files with a special role: counters, locks, secrets, and records that are overwritten. */
package safekit.node.disk;
