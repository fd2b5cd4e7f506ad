/** Measures a large, busy database on hosts with limited memory. */
@NullMarked
package safekit.bench.database;

import org.jspecify.annotations.NullMarked;
