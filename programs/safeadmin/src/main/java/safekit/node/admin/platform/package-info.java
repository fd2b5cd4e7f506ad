/** What the handlers and background tasks of safeadmin share. */
package safekit.node.admin.platform;
