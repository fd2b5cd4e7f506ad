/** The handlers of the operations on replicated data, quarantines and virtual IP addresses. */
package safekit.node.admin.data;
