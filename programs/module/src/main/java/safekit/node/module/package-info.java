/**
 * The process that runs one module. {@code safekit.core.ha.mirror} or {@code safekit.core.ha.light}
 * decides what to do, and the classes here carry it out.
 *
 * <p>Invariants: one thread decides, in the order of its mailbox; a generation record is on the
 * disk before the next effect begins; scripts, mounts and addresses run one at a time on a thread
 * of their own; an error that nobody expected ends the process at once with exit code 70.
 *
 * <ul>
 *   <li>{@link safekit.node.module.Main}, {@link safekit.node.order.ModuleStart}: the process
 *   <li>{@code ModuleProcess}: one running module, a {@code MirrorProcess} or a {@code
 *       LightProcess}; {@code ModuleParts}: what both have
 *   <li>{@code ClusterMove}: how it comes to another cluster while it runs; {@code ClusterView}:
 *       what safeadmin says of it
 *   <li>{@code ModuleLoop}: mailbox and thread of decisions
 *   <li>{@code MirrorEffectExecutor}, {@code LightEffectExecutor}: the state machine, and what
 *       executes its effects; {@code TaskRunner}: the steps of a transition; {@code
 *       EffectExecutor}: the path of commands and failover rules to the state machine
 *   <li>{@code ScriptWindows}: when checkers and process monitoring are active ({@code
 *       safekit.node.module.check}, {@code safekit.node.errd})
 *   <li>{@code ModuleSocket}, {@code Requests}, {@code MirrorRequests}: what safeadmin asks; {@code
 *       ModuleFeed}: the events that it watches
 * </ul>
 *
 * <p>It uses {@code safekit.node.setup} (what the configuration says), {@code safekit.node.script},
 * {@code safekit.node.address}, {@code safekit.node.module.replication} and {@code
 * safekit.node.module.report} (log and resources). Nobody uses the classes here: safeadmin starts
 * the process and asks it on its socket.
 *
 * <p>{@code ModuleParts.reconfigure} and {@code MirrorLinks} apply a new configuration while the
 * module runs.
 */
package safekit.node.module;
