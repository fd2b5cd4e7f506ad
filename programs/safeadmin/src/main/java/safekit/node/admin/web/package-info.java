/** safeadmin's part of the web service (docs/protocol/web.md). */
package safekit.node.admin.web;
