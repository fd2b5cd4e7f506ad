/**
 * Changes the configuration of a module on all its nodes, with the stops and starts that it needs.
 *
 * <p>{@code ChangeHandlers} turns each command into an edit, {@code ChangeReview} checks it on all
 * nodes and gets a plan from {@code safekit.api.control.ChangePlanner}, and {@code ChangeRun}
 * carries the plan out or rolls it back.
 */
package safekit.node.admin.config.change;
