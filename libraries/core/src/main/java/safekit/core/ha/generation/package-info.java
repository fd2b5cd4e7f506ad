/**
 * Decides which node has the good data when two nodes meet. docs/generations.md has the rules and
 * their reasons. Everything here is a value or a pure function.
 *
 * <ul>
 *   <li>{@link safekit.core.ha.generation.GenerationRecord}: what a node remembers about its data,
 *       and each event that changes it as a method
 *   <li>{@link safekit.core.ha.generation.GenerationComparison}: compares two nodes: whose data
 *       wins, and what is copied
 *   <li>{@link safekit.core.ha.generation.OverwritePlan}: what the receiver of a resync must save
 *       of its own data first
 *   <li>{@link safekit.core.ha.generation.SyncPolicy}: what an administrator has requested for the
 *       next resync
 *   <li>{@link safekit.core.ha.generation.GenerationCodec}, {@link
 *       safekit.core.ha.generation.GenerationSlots}: the generation record on the wire and on disk
 * </ul>
 */
package safekit.core.ha.generation;
