/**
 * The decisions of {@code safekit healthcheck}: could the standby take over? Each node collects
 * {@link Fact facts} about itself, and {@link HealthCheck} compares them
 * (docs/manual/healthcheck.md).
 */
package safekit.core.diagnostics.health;
