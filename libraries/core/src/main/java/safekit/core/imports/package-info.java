/**
 * Moves a running server or Docker engine, the source, into a module's image
 * (docs/design/whole-servers.md).
 *
 * <p>{@link Import} is the step function, and {@link ImportRecord} all that the node stores about
 * it. {@link ServerSurvey} and {@link DockerPaths} decide what is copied. {@link ServerPlan} and
 * {@link DockerPlan} describe that to the administrator, or object.
 */
@NullMarked
package safekit.core.imports;

import org.jspecify.annotations.NullMarked;
