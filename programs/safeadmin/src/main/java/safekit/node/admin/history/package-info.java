/**
 * The history that a pair keeps itself (docs/design/history.md). It is a replica's store and stream
 * on one of the two nodes.
 *
 * <ul>
 *   <li>{@code HistorySetup} turns it on and off, {@code StoreKeeper} runs the store, and {@code
 *       HistoryFeed} the stream.
 *   <li>{@code NamedPoints}, {@code Rollback}, {@code PointListing} and {@code PointShell} are the
 *       commands on its recovery points.
 * </ul>
 */
@NullMarked
package safekit.node.admin.history;

import org.jspecify.annotations.NullMarked;
