/**
 * A mirror's third copy at another site (docs/design/replica.md).
 *
 * <p>Commands change the records in {@code Replicas}, which all nodes share. On each node, {@code
 * PairKeeper}, {@code SiteKeeper} and {@code StoreCare} then make the processes and files match
 * those records, and {@code PairGate} and {@code BootWait} keep the old site from starting. {@code
 * Promote} and {@code Failback} plan a move, {@code MoveRun} follows it, and the classes named
 * {@code Steps} carry out its steps. {@code SiteModule} runs the application on the replica.
 */
@NullMarked
package safekit.node.admin.replica;

import org.jspecify.annotations.NullMarked;
