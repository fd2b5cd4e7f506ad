/**
 * Moves an application between a pair and its replica (docs/design/replica.md).
 *
 * <p>{@link ReplicaMove} is what a node sees of both sites, and {@link Move} the step function that
 * a command follows from there. {@link StartGate} says who may start meanwhile.
 */
@NullMarked
package safekit.core.ha.site;

import org.jspecify.annotations.NullMarked;
