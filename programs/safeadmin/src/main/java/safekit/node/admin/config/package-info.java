/** The handlers that install and configure modules, and deliver their configurations. */
package safekit.node.admin.config;
