/**
 * The users, roles, API keys and settings of the web service. {@link
 * safekit.node.admin.platform.store.SharedEntries} keeps them the same on all nodes, and {@link
 * Accounts} keeps them in the files that administrators may edit.
 */
package safekit.node.admin.web.account;
