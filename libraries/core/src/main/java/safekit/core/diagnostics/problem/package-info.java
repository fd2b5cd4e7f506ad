/**
 * What can be wrong, as data. A {@link Problem} has a stable {@link ProblemCode}, and gets its
 * words from the catalog of a {@link Language} only when it is shown.
 *
 * <p>To add a problem, add its code, its texts in both texts*.properties, its entry in
 * docs/manual/problems.md, and the rule that reports it.
 */
package safekit.core.diagnostics.problem;
