/**
 * Reads and checks userconfig.xml, and derives failover rules and checkers from it
 * (docs/manual/userconfig.md).
 *
 * <ul>
 *   <li>{@link safekit.core.config.module.ModuleConfig}: the content of the file. It is immutable,
 *       and equal to another one that says the same.
 *   <li>{@link safekit.core.config.module.ModuleValidation}: the entry. It reads the file and
 *       checks it against its {@link safekit.core.config.module.ModuleContext}.
 *   <li>{@code *Rules}: each checks what several elements say together; {@code ContextRules} and
 *       {@code DirectoryRules} also look at the node and the cluster.
 *   <li>{@link safekit.core.config.module.GeneratedCheckers}: the checkers for {@code check="on"}.
 *   <li>{@link safekit.core.config.module.ModuleRules}: the failover rules of a module.
 *   <li>{@link safekit.core.config.module.StaticChanges}: changes that a running module cannot take
 *       over.
 * </ul>
 *
 * <p>The elements are in packages of their own: {@code service}, {@code network} ({@code <heart>},
 * {@code <farm>}, {@code <flow>}), {@code address} ({@code <vip>}), {@code replication} ({@code
 * <rfs>}), {@code application} ({@code <user>}, {@code <vhost>}, {@code <errd>}) and {@code
 * checker} ({@code <check>}). Their records declare the attributes and children with
 * {@code @Setting} and {@code @Child}, which drive both reading and the writing of safeconf.xml. A
 * {@code *Reader} adds the checks that a declaration cannot express.
 *
 * <p>After changing an element or a default, run the tests with {@code -Drewrite=true}: {@code
 * ManualTest} then rewrites the tables in docs/manual and the XML Schemas, and other tests the
 * stored {@code *.safeconf} and {@code *.findings} files. The defaults in {@code ModuleReaderTest}
 * must be changed by hand. A configured module keeps an old default until its next {@code safekit
 * config}.
 */
package safekit.core.config.module;
