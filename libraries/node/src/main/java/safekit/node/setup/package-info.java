/**
 * Reads what a module needs before it begins: configuration, cluster, key and pair. safeadmin and
 * the module's process both read them.
 *
 * <ul>
 *   <li>{@link safekit.node.setup.ModuleSetup}: all that a mirror needs to know before it begins.
 *   <li>{@link safekit.node.setup.ActiveConfig}, {@link safekit.node.setup.ActiveCluster}, {@link
 *       safekit.node.setup.ModuleKey}, {@link safekit.node.setup.PairFile}: what it is made from.
 * </ul>
 */
package safekit.node.setup;
