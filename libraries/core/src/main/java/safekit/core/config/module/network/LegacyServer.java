package safekit.core.config.module.network;

import safekit.core.config.HostAddress;
import safekit.core.config.xml.CustomXml;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;
import safekit.core.config.xml.XmlBuilder;

/**
 * A server that a file from before SafeKit 7.2 lists by its address. Only those of a farm have a
 * name.
 */
public record LegacyServer(
        @Setting(name = "name") String name,
        @Setting(name = "addr", required = true) HostAddress address,
        Source source)
        implements CustomXml {
    @Override
    public void customize(XmlBuilder xml) {
        if (!name.isEmpty()) {
            xml.rename("node");
        }
    }
}
