/**
 * The messages on the two local sockets: between {@code safekit} and safeadmin, and between
 * safeadmin and the process of a module. The answer to a {@link LocalMessage.Request} is any number
 * of {@link LocalMessage.Output} and one {@link LocalMessage.Exit}. A connection can carry several
 * requests one after the other. safeadmin sends an empty output at once; if {@code safekit} does
 * not get it within ten seconds, it reports that safeadmin does not run.
 *
 * <ul>
 *   <li>{@link LocalCodec}: makes bytes from messages.
 *   <li>{@link LocalDecoder}: makes messages from bytes as they arrive.
 *   <li>{@link BadLocalMessage}: the bytes are not a message; the connection ends.
 * </ul>
 */
package safekit.core.protocol.local;
