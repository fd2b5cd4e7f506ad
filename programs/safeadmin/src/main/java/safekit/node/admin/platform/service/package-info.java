/** Starts and stops safewebserver and safenotif, through systemd or as children of safeadmin. */
package safekit.node.admin.platform.service;
