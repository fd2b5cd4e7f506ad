/**
 * Applies a module's configuration on several nodes, on all or on none
 * (docs/design/configuration.md). {@link safekit.node.admin.config.delivery.ModuleDelivery}
 * coordinates, {@link safekit.node.admin.config.delivery.DeliveryReceiver} does each node's part,
 * and {@link safekit.node.admin.config.delivery.MissedConfigurations} catches up after an outage.
 */
package safekit.node.admin.config.delivery;
