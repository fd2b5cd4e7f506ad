/**
 * Runs the import's step function through every order of its steps and a few faults. {@link World}
 * is a node with its source, and {@link ImportSimulation} the search.
 */
@NullMarked
package safekit.sim.imports;

import org.jspecify.annotations.NullMarked;
