/**
 * Lets several servers answer under one address (docs/farm.md). {@code core.ha.farm} and {@code
 * core.ha.balance} decide which server answers which client; the classes here put that into the
 * kernel.
 *
 * <p>Invariants: no packet passes through Java; rules come before addresses and go after them; what
 * a view says holds here before the leader hears that it does; everything is named after the
 * module.
 *
 * <ul>
 *   <li>{@link safekit.node.farm.FarmTraffic}: the entry, for the module process; {@link
 *       safekit.node.farm.FarmSetup}: what the configuration says
 *   <li>{@code FarmLink}: what the members say to each other ({@code node.member}), with {@code
 *       PinnedConnectionExchange}, which connections stay where they are
 *   <li>{@code Balancer}: owns the kernel's side on a thread, its {@code BalancerThread}, with
 *       {@code SharedNetwork}, {@code SharedAddresses}, {@code KernelRules}, {@code FarmTables},
 *       {@code Groups}
 *   <li>{@code ClientNotices}: announces to clients which node answers
 * </ul>
 */
package safekit.node.farm;
