/**
 * The settings of scheduled backups, when one is due, what status reports, and where a file is in
 * one.
 */
@NullMarked
package safekit.core.replication.backup;

import org.jspecify.annotations.NullMarked;
