/**
 * A mirror's third copy at another site (docs/design/replica.md).
 *
 * <p>Commands change the records in {@code Replicas}, which all nodes share. On each node, {@code
 * PairKeeper} and {@code SiteKeeper} then make the processes and files match those records. {@code
 * SetupHandlers}, {@code PointTransfer}, {@code Promote} and {@code Failback} are the commands, and
 * {@code SiteModule} is the module that runs the application on the replica.
 */
@NullMarked
package safekit.node.admin.replica;

import org.jspecify.annotations.NullMarked;
