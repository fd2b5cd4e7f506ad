/** Turns the commands that problems suggest into operations of the catalog. */
@NullMarked
package safekit.api.remedy;

import org.jspecify.annotations.NullMarked;
