/**
 * Simulates how a pair keeps track of what its replica or its history lacks, and its rollbacks
 * (docs/design/replica.md, docs/design/history.md). {@link ReplicaSimulation} and {@link
 * HistorySimulation} inject faults into a {@code Pair}, each {@code Node} that is primary may have
 * a {@code Feed}, and the {@code Store} checks every recovery point. The log, the choice of a
 * catch-up, the retention and the expiry of names are the product's classes. The streams and the
 * order of their steps are a model of {@code ReplicaFeed}, and {@code Rollback} and {@code Mount}
 * are a model of the two halves of a rollback.
 */
package safekit.sim.replica;
