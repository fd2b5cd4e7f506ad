/**
 * What is reported to systemd when it runs safeadmin: {@link safekit.node.systemd.ServiceManager}
 * that safeadmin answers, {@link safekit.node.systemd.SystemJournal} the messages of the modules.
 */
package safekit.node.systemd;
