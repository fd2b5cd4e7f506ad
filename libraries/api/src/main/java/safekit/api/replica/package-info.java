/** The results of the operations on replicas. */
@NullMarked
package safekit.api.replica;

import org.jspecify.annotations.NullMarked;
