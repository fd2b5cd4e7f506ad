/**
 * Carries out the operations of the catalog.
 *
 * <p>{@link safekit.node.admin.platform.operation.Dispatcher} is the only way to a handler: it
 * finds the operation of a request, authorizes the caller, forwards {@code -H}, validates the
 * arguments, audits, and runs actions as jobs. A {@link
 * safekit.node.admin.platform.operation.Handler} gets a {@link
 * safekit.node.admin.platform.operation.Call} and returns a result or throws; it prints nothing.
 * {@code Response} writes what it returns as text or as {@link
 * safekit.node.admin.platform.operation.Json}.
 */
package safekit.node.admin.platform.operation;
