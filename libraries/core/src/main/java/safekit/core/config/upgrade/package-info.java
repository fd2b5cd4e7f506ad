/**
 * Plans {@code safekit upgrade}. From each node's {@link safekit.core.config.upgrade.NodeReport},
 * {@link safekit.core.config.upgrade.Upgrade} derives the next {@link
 * safekit.core.config.upgrade.Step} or the whole plan.
 */
package safekit.core.config.upgrade;
