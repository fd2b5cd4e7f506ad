/**
 * Failover drills. {@link DrillFeature} has {@link DrillPlanner} check the pair, and then runs a
 * {@link DrillRun} as a job. The job reaches the {@link DrillAgent} of each node through {@link
 * DrillNodes}. If the job dies, the {@link DrillKeeper} of each node finishes the recovery from the
 * record in its {@link DrillStore}.
 */
package safekit.node.admin.drill;
