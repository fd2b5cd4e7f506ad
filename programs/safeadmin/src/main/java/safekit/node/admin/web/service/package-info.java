/**
 * Runs the web service on this node. {@link WebService} starts, stops and watches it, through
 * systemd or as a child process. {@link WebSettingsSource} computes the settings that it follows,
 * and {@link WebPresence} holds what it reports back.
 */
package safekit.node.admin.web.service;
