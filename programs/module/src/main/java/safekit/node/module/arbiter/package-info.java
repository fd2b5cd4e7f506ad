/**
 * A mirror's client of its arbiter: {@link ArbiterClient} sends each request over one {@code
 * ArbiterPath} for each lan, or over one to a bucket.
 */
package safekit.node.module.arbiter;
