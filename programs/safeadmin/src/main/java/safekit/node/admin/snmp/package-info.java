/**
 * Serves the script snmpsafekit, which the system's snmpd runs (docs/manual/snmp.md). {@link
 * SnmpFeature} writes the table that the script reads, and {@link SnmpCommands} runs the commands
 * of SET requests.
 */
package safekit.node.admin.snmp;
