package safekit.core.config.module.address;

import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;
import safekit.core.config.Word;
import safekit.core.config.xml.CustomXml;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;
import safekit.core.config.xml.XmlBuilder;

/**
 * {@code <virtual_addr>}: one virtual address as the file configures it. If {@code netmaskLength}
 * is -1, the netmask is that of the interface.
 */
public record AddressConfig(
        @Setting(name = "addr", required = true) HostAddress address,
        @Setting(name = "where", required = true) Where where,
        @Setting(name = "check", byDefault = "on") boolean check,
        @Setting(name = "connections", byDefault = "off") boolean connections,
        @Setting(name = "netmask") int netmaskLength,
        Source source)
        implements CustomXml {

    /** On which nodes the address is set. */
    public enum Where implements Word {
        ONE_SIDE_ALIAS,
        ONE_SIDE,
        ALIAS
    }

    @Override
    public void customize(XmlBuilder xml) {
        if (netmaskLength < 0) {
            xml.remove("netmask");
        } else {
            IpAddress allOnes = new IpAddress(32, 0, 0xffff_ffffL);
            xml.set("netmask", allOnes.network(netmaskLength).toString());
        }
    }
}
