/**
 * The data of a replica, and the process that receives it. {@code Receivers} starts {@code
 * ReceiverMain}, which writes to a {@code PointDestination} or, in a failback, to a {@code
 * ModuleDestination}. {@code PointStore} has the snapshots, on a {@code StoreVolume}.
 */
@NullMarked
package safekit.node.admin.replica.store;

import org.jspecify.annotations.NullMarked;
