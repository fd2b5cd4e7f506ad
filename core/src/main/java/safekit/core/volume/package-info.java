/** Decides whether a replicated directory is on the volume that holds the module's data. */
package safekit.core.volume;
