/**
 * Reads and writes XML of configuration files, and keeps the place of everything for messages.
 *
 * <ul>
 *   <li>{@link safekit.core.config.xml.XmlReader}: makes a tree from a text. No entity can be
 *       declared, no other file is read, size and depth are limited.
 *   <li>{@link safekit.core.config.xml.ElementReader}: reads the attributes and children of one
 *       element with their types, and reports unknown ones.
 *   <li>{@link safekit.core.config.xml.Source}: the place that a record keeps; it does not count
 *       for equality.
 *   <li>{@link safekit.core.config.xml.Setting}, {@link safekit.core.config.xml.Child}: declare the
 *       XML form of a record. {@link safekit.core.config.xml.Declaration} lists them.
 *   <li>{@link safekit.core.config.xml.RecordReader}, {@link safekit.core.config.xml.RecordWriter}:
 *       convert between elements and such records.
 *   <li>{@link safekit.core.config.xml.XmlPrinter}: makes a text from a tree.
 * </ul>
 */
package safekit.core.config.xml;
