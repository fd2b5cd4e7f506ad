/**
 * Reads and writes bytes under limits. All formats of SafeKit, on the wire and on disk, are built
 * on it.
 *
 * <p>All numbers are little endian. A length is checked against its limit and against the bytes
 * that are there before anything is allocated. Bad input gives {@link Refused} and never another
 * exception. Output beyond a limit is a bug, because the limits are ours.
 *
 * <ul>
 *   <li>{@link Reader}, {@link Writer}: typed fields
 *   <li>{@link Refusal}: why input is refused, in words; {@link RefusalCounters} counts refusals
 *   <li>{@link Mismatch}: the texts about another key, cluster or version
 * </ul>
 */
package safekit.core.protocol.bytes;
