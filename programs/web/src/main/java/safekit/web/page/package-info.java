/** Routing by path, logging in and out, and the service's own pages. */
package safekit.web.page;
