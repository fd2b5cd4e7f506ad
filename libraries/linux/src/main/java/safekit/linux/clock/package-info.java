/**
 * The two facts about time that decisions rest on: {@link safekit.linux.clock.BootClock}, which
 * counts suspended time too, and {@link safekit.linux.clock.BootId}, which distinguishes boots.
 * {@link safekit.linux.clock.SystemZone} keeps local times right.
 */
package safekit.linux.clock;
