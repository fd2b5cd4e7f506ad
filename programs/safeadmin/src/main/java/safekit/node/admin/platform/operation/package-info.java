/**
 * Carries out the operations of the catalog.
 *
 * <p>{@link Dispatcher} is the only way to a handler: it finds the operation of a request,
 * authorizes the caller, forwards {@code -H}, validates the arguments, audits, and runs actions as
 * jobs. A {@link Handler} gets a {@link Call} and returns a result or throws; it prints nothing.
 * {@code Response} writes what it returns as text or as {@link Json}.
 */
package safekit.node.admin.platform.operation;
