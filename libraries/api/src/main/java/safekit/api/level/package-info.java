/** Which requests a node of the previous release can carry out. */
package safekit.api.level;
