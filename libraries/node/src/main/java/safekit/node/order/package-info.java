/**
 * How safeadmin tells the process of a module what to do, as text: {@link
 * safekit.node.order.ModuleStart} is the command line that starts it, {@link
 * safekit.node.order.ModuleCommandCodec} a command for one that runs.
 */
package safekit.node.order;
