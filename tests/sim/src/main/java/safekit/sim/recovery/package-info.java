/** Simulates failures of the application in modules with {@code recovery="escalate"}. */
package safekit.sim.recovery;
