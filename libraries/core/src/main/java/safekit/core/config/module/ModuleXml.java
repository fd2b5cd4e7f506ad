package safekit.core.config.module;

import safekit.core.config.xml.RecordWriter;
import safekit.core.config.xml.XmlBuilder;
import safekit.core.config.xml.XmlElement;
import safekit.core.config.xml.XmlPrinter;

/**
 * Writes the configuration of a module as safeconf.xml: macros are replaced and defaults written
 * out, except those that follow from other values. {@link ModuleReader#readActive} reads the same
 * configuration back.
 */
public final class ModuleXml {
    private ModuleXml() {}

    /** The text of safeconf.xml. */
    public static String print(ModuleConfig config) {
        return XmlPrinter.print(tree(config));
    }

    /**
     * Builds the content of safeconf.xml as a tree of elements. Places are those of the file from
     * which the configuration was read.
     */
    static XmlElement tree(ModuleConfig config) {
        XmlBuilder safe = new XmlBuilder("safe", config.source());
        config.macros().forEach(each -> RecordWriter.write(each, safe.add("macro", each.source())));
        RecordWriter.write(config, safe.add("service", config.service().source()));
        return safe.build();
    }
}
