/** The local mail of a node whose mail server runs on the other node. */
package safekit.node.admin.mail;
