/**
 * The cluster to which this node belongs.
 *
 * <ul>
 *   <li>{@link safekit.node.cluster.ClusterCommands} executes {@code safekit cluster ...}, stores
 *       the configuration in {@link safekit.node.cluster.ClusterFiles}, and provides it as an
 *       immutable {@link safekit.node.cluster.Cluster}.
 *   <li>{@link safekit.node.cluster.ClusterMembers} tracks the live nodes and their module tables,
 *       with one {@code ClusterLink} for each applied configuration.
 * </ul>
 */
package safekit.node.cluster;
