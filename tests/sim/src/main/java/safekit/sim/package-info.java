/**
 * Plays two nodes of a mirror in one process, with the product's own decisions, a virtual clock,
 * and a network and disks that fail at random. The same seed always gives the same course.
 *
 * <ul>
 *   <li>{@link safekit.sim.Simulation}: plays one seed and says what went wrong
 *   <li>{@link safekit.sim.Host}: one machine with its power, safeadmin and the module's process
 *   <li>{@link safekit.sim.DataPlane}: the application's writes, the stream, and the disk
 *   <li>{@link safekit.sim.Oracle}: knows every write and who has acknowledged it
 *   <li>{@link safekit.sim.Schedule}: chooses the next fault or command
 * </ul>
 *
 * <p>The packages below have the models that know no host: {@code disk}, {@code network}, and the
 * virtual time and random numbers in {@code chance}. {@code farm} plays many nodes of a farm.
 *
 * <p>What went wrong begins with the name of the broken rule:
 *
 * <ul>
 *   <li>C1: with {@code commit="sync"}, what is answered and not confirmed stays within the window.
 *       C2: the node that takes over holds a prefix of it.
 *   <li>D1 to D7 and P1 to P3: docs/design/invariants.md.
 *   <li>M6: scripts, mount and addresses are used in their order, and nothing is left after the
 *       end.
 *   <li>M7: when everything is quiet, both nodes have the same data.
 *   <li>M8: no more automatic actions than {@code maxloop} allows.
 *   <li>M9: no module stops by itself because of an obstacle.
 *   <li>Q1: what a node alone has acknowledged is saved before a copy overwrites it.
 *   <li>R1: nobody waits for a secondary without a session. R2: no change is missing or out of
 *       order. R4: what is left out of the replication is not sent.
 *   <li>T1: a power cut leaves the old or the new generation record on the disk.
 * </ul>
 */
package safekit.sim;
