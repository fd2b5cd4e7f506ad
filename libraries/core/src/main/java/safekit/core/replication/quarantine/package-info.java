/**
 * Notes what the loser of a split brain had changed and a resync overwrote (docs/protocol/files.md,
 * docs/decisions/017-quarantine.md).
 *
 * <ul>
 *   <li>{@link safekit.core.replication.quarantine.ManifestLine}: one record in one line
 *   <li>{@link safekit.core.replication.quarantine.Manifest}: all records about one quarantine
 * </ul>
 *
 * <p>{@code OverwritePlan} in {@code safekit.core.ha.generation} decides whether data is saved.
 * {@code Quarantine} and, before a first resync, {@code FirstResyncQuarantine} in {@code
 * safekit.replication.secondary} save it. {@code QuarantineProblems} reports it in {@code safekit
 * status}.
 */
package safekit.core.replication.quarantine;
