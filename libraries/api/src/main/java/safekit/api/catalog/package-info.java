/**
 * All operations, with one class per subject. {@link safekit.api.catalog.Catalog} lists them.
 *
 * <p>To add an operation, define it here, register its handler in a feature of safeadmin, and
 * regenerate docs/manual/commands.md by running {@code CommandsPageTest} with {@code
 * -Drewrite=true}.
 */
package safekit.api.catalog;
