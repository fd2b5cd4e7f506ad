/**
 * The content of the mounts that show a tree differently from how it is: the snapshot of a backup,
 * and the copy-on-write view of a drill.
 */
package safekit.linux.view;
