/**
 * Resets a node that cannot stop its application. {@link WatchdogFeature} collects what the modules
 * need, and {@code WatchdogDevice} operates one device for all of them.
 */
package safekit.node.admin.watchdog;
