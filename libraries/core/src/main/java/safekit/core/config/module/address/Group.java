package safekit.core.config.module.address;

import java.util.List;
import safekit.core.config.Word;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.CustomXml;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;
import safekit.core.config.xml.XmlBuilder;

/**
 * A load-balancing group: which packets are shared out, and among which nodes. Without hosts all
 * nodes of the farm have the same power.
 */
public record Group(
        @Setting(name = "name", required = true) String name,
        @Child(name = "host", in = "cluster") List<Host> hosts,
        @Child(name = "rule") List<Rule> rules,
        Source source) {
    /** The resource with the percentage of this group's traffic that a node gets. */
    public String shareResource() {
        return "farm." + name + "_0";
    }

    /** A node's weight compared with the other nodes; a node with 0 gets no traffic. */
    public record Host(
            @Setting(name = "name", required = true) String name,
            @Setting(name = "power", byDefault = "1", min = 0) long power,
            Source source) {}

    /**
     * Which packets the group shares out, and by which field. The address {@code *} and the port 0
     * mean any.
     */
    public record Rule(
            @Setting(name = "virtual_addr", byDefault = "*") String virtualAddress,
            @Setting(name = "port", byDefault = "*") int port,
            @Setting(name = "proto", required = true) Protocol protocol,
            @Setting(name = "filter", required = true) Filter filter,
            Source source)
            implements CustomXml {
        public static final String ANY_ADDRESS = "*";
        public static final int ANY_PORT = 0;

        @Override
        public void customize(XmlBuilder xml) {
            if (port == ANY_PORT) {
                xml.set("port", "*");
            }
        }
    }

    /** The kind of packets. ARP also means neighbour discovery of IPv6. */
    public enum Protocol implements Word {
        TCP,
        UDP,
        ARP
    }

    /** The field that chooses the bucket: source address, source port or IP identification. */
    public enum Filter implements Word {
        ON_ADDR,
        ON_PORT,
        ON_IPID
    }
}
