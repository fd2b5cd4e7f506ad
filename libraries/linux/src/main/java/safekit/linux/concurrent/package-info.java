/**
 * Waiting and background threads, for all programs.
 *
 * <ul>
 *   <li>{@link safekit.linux.concurrent.Deadline}: the end of a timeout.
 *   <li>{@link safekit.linux.concurrent.Poll}: waits for a condition that no event announces.
 *   <li>{@link safekit.linux.concurrent.Threads}: creates daemon threads and executors.
 *   <li>{@link safekit.linux.concurrent.PeriodicTask}: repeats a task in the background.
 *   <li>{@link safekit.linux.concurrent.Interrupts}: makes a blocking call without losing an
 *       interrupt.
 * </ul>
 */
package safekit.linux.concurrent;
