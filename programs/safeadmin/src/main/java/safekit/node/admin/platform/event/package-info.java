/**
 * Publishes the events of the whole cluster (docs/protocol/events.md). {@link ModuleEvents} feeds
 * the {@link EventBus} from this node, and {@link PeerNodes} from the others. Each source has one
 * thread, so its events keep their order.
 */
package safekit.node.admin.platform.event;
