/**
 * The text of dumps and snapshots. {@link SecretPatterns} finds passwords and keys, {@link
 * Redactor} masks them, and {@link Csv} writes tables.
 */
package safekit.core.diagnostics.support;
