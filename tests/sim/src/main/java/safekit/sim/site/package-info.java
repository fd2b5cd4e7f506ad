/**
 * Runs promotions and failbacks with the real {@code Move}, {@code StartGate}, arbiter's lock and
 * status. The {@code Pair} is a model of the generation rules, which the main simulator checks.
 */
@NullMarked
package safekit.sim.site;

import org.jspecify.annotations.NullMarked;
