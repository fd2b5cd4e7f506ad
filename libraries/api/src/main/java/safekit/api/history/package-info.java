/** The results of the commands for a mirror's own history. */
@NullMarked
package safekit.api.history;

import org.jspecify.annotations.NullMarked;
