/**
 * A mirror's client of its arbiter: {@link ArbiterClient} sends each request over one {@link
 * ArbiterPath} for each lan.
 */
package safekit.node.module.arbiter;
