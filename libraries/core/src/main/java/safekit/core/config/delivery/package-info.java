/** Decides how a configuration reaches all nodes or none (docs/design/configuration.md). */
package safekit.core.config.delivery;
