/**
 * Applies a module's configuration on several nodes, on all or on none
 * (docs/design/configuration.md). {@link ModuleDelivery} coordinates, {@link DeliveryReceiver} does
 * each node's part, and {@link MissedConfigurations} catches up after an outage.
 */
package safekit.node.admin.config.delivery;
