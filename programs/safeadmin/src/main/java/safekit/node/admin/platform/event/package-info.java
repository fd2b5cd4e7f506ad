/**
 * Collects the events of the whole cluster in safeadmin and publishes them
 * (docs/protocol/events.md).
 *
 * <ul>
 *   <li>{@link safekit.node.admin.platform.event.EventBus}: what subscribers read
 *   <li>{@link safekit.node.admin.platform.event.ModuleEvents}: feeds it from this node, with one
 *       {@code ModuleWatch} for each module process
 *   <li>{@link safekit.node.admin.platform.event.PeerNodes}: feeds it from the other nodes, with
 *       one {@code PeerWatch} for each
 *   <li>{@code EventReceiver}: reads the stream of either source
 *   <li>{@code EventHandlers}: the operations that stream it; {@code HistoryHandlers} and {@code
 *       TimelineHandlers}: those that read past events from the disk
 * </ul>
 *
 * <p>Each source has one thread, so its events keep their order.
 */
package safekit.node.admin.platform.event;
