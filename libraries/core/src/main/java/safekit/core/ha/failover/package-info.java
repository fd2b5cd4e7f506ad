/**
 * The failover rules of a module: what they say, which one acts and when, and how many automatic
 * actions are allowed (docs/manual/failover-rules.md).
 *
 * <p>Everything here is a pure function of resources, state and time. The same input gives the same
 * answer, so a running module, {@code safekit whatif} and the simulator use the same code. A rule
 * is never true because of a resource that is still init, unless the rule asks for init.
 *
 * <ul>
 *   <li>{@link safekit.core.ha.failover.Resources}: the resources of both nodes at one moment
 *   <li>{@link safekit.core.ha.failover.ResourcePattern}: a resource as rules name it, such as
 *       {@code remote.rfs.degraded} or {@code intf.?}
 *   <li>{@link safekit.core.ha.failover.Expression}: the condition of a rule
 *   <li>{@link safekit.core.ha.failover.Rule}, {@link safekit.core.ha.failover.RuleAction}, {@link
 *       safekit.core.ha.failover.DefaultRules}, {@link safekit.core.ha.failover.RuleSet}: rules as
 *       data
 *   <li>{@link safekit.core.ha.failover.RuleParser}, {@link safekit.core.ha.failover.LuaRules}: the
 *       two languages; both give a {@link safekit.core.ha.failover.RuleText} of statements
 *   <li>{@link safekit.core.ha.failover.FailoverMachine}: which rule acts, and when; it gets a
 *       {@link safekit.core.ha.failover.Situation} and returns a {@link
 *       safekit.core.ha.failover.Verdict}
 *   <li>{@link safekit.core.ha.failover.RuleEvaluator}: drives the machine while a module runs, and
 *       tells the state machine what the rules want
 *   <li>{@link safekit.core.ha.failover.LoopCounter}, {@link safekit.core.ha.failover.LoopLimit}:
 *       maxloop
 * </ul>
 *
 * <p>{@code ModuleRules} in {@code safekit.core.config.module} collects the rules of a module. Test
 * cases are text files in libraries/core/src/test/resources/failover.
 */
package safekit.core.ha.failover;
