/**
 * Simulates how a pair keeps track of what its replica lacks (docs/design/replica.md). {@link
 * ReplicaSimulation} schedules steps and faults, each {@code Node} that is primary may have a
 * {@code Feed}, and the {@code Store} checks every recovery point. The log, the choice of a
 * catch-up and the retention are the product's classes; the streams and the order of their steps
 * are a model of {@code ReplicaFeed}.
 */
package safekit.sim.replica;
