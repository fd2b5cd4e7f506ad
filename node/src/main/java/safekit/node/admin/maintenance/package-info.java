/**
 * Carries out planned maintenance in safeadmin: keeps the nodes' windows in step, directs the
 * module processes, and guards services while a command runs. {@link safekit.core.maintenance}
 * decides.
 */
package safekit.node.admin.maintenance;
