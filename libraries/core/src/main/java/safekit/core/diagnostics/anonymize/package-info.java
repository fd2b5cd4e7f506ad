/**
 * The rules of {@code anontool}, which replaces the names and addresses in a snapshot.
 *
 * <p>{@link Anonymizer} first learns from all files, and then rewrites each. {@code ConfigRules}
 * finds what is sensitive in cluster.xml and userconfig.xml, and {@code TextRules} in any text.
 * {@link Identifiers} is the catalog of originals and their replacements. {@link LeakSearch} checks
 * the result.
 */
package safekit.core.diagnostics.anonymize;
