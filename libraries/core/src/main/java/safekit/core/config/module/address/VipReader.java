package safekit.core.config.module.address;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.core.config.HostAddress;
import safekit.core.config.IpAddress;
import safekit.core.config.cluster.Names;
import safekit.core.config.xml.ElementReader;

/** Reads {@code <vip>}. */
public final class VipReader {
    private static final String ADDRESS_EXPECTED = "an IPv4 or IPv6 address or a name";

    private VipReader() {}

    public static VirtualIp vip(ElementReader reader) {
        return reader.as(VirtualIp.class)
                .child("interface", VipReader::networkInterface)
                .child("group", VipReader::group)
                .read();
    }

    private static InterfaceConfig networkInterface(ElementReader reader) {
        List<AddressHolder> holders = new ArrayList<>();
        for (ElementReader real : reader.each("real_interface")) {
            holders.add(holder(real, AddressHolder.Real.class));
        }
        for (ElementReader virtual : reader.each("virtual_interface")) {
            var holder = holder(virtual, AddressHolder.Virtual.class);
            String expected = "six bytes of a unicast MAC, as 5A:FE:01:02:03:04";
            virtual.expect("addr", isUnicastMac(holder.mac()), expected);
            holders.add(holder);
        }
        InterfaceConfig read = reader.as(InterfaceConfig.class).set("holders", holders).read();
        reader.expect(
                "name", read.name().matches("[^\\s/]{1,15}"), "the name of a network interface");
        return read;
    }

    private static boolean isUnicastMac(String mac) {
        boolean sixBytes = mac.matches("[0-9A-Fa-f]{2}([:-][0-9A-Fa-f]{2}){5}");
        return sixBytes && (Integer.parseInt(mac.substring(0, 2), 16) & 1) == 0;
    }

    private static <T extends AddressHolder> T holder(ElementReader reader, Class<T> type) {
        T holder = reader.as(type).child("virtual_addr", VipReader::address).read();
        if (holder.addresses().isEmpty()) {
            reader.error(
                    "the interface has no <virtual_addr>",
                    "",
                    "add <virtual_addr addr=\"...\" where=\"...\"/>");
        }
        return holder;
    }

    private static AddressConfig address(ElementReader reader) {
        HostAddress address = HostAddress.parse(reader.required("addr"));
        IpAddress literal = address == null ? null : address.literal();
        boolean valid = address != null && (literal == null || !literal.isAny());
        reader.expect("addr", valid, ADDRESS_EXPECTED);
        return reader.as(AddressConfig.class)
                .set("addr", address == null ? HostAddress.UNREADABLE : address)
                .parse("netmask", text -> netmask(reader, text, literal))
                .read();
    }

    private static int netmask(ElementReader reader, String text, @Nullable IpAddress address) {
        if (text.isEmpty()) {
            return -1;
        }
        IpAddress mask = IpAddress.parse(text);
        int length = mask == null ? -1 : mask.maskLength();
        if (length < 0) {
            reader.invalid("netmask", text, "an IPv4 netmask, as 255.255.255.0", "");
        } else if (address != null && address.isSix()) {
            reader.invalid("netmask", text, "no netmask for an IPv6 address", "remove it");
        }
        return length;
    }

    private static Group group(ElementReader reader) {
        Names.check(reader, "name");
        return reader.as(Group.class)
                .child("host", VipReader::host)
                .child("rule", VipReader::rule)
                .read();
    }

    private static Group.Host host(ElementReader reader) {
        var host = reader.as(Group.Host.class).parse("power", VipReader::power);
        long power = host.read().power();
        reader.expect(
                "power", power >= 0, "a whole number of at least 0, or a product such as 64*64");
        return host.set("power", Math.max(0, power)).read();
    }

    /**
     * Reads a number or a product of numbers. Returns -1 for anything else, and for a number that
     * is too large.
     */
    private static long power(String text) {
        if (!text.matches("[0-9]{1,18}(\\s*\\*\\s*[0-9]{1,18}){0,16}")) {
            return -1;
        }
        long power = 1;
        for (String factor : text.split("\\*", -1)) {
            long number = Long.parseLong(factor.strip());
            if (number != 0 && power > Long.MAX_VALUE / number) {
                return -1;
            }
            power *= number;
        }
        return power;
    }

    private static Group.Rule rule(ElementReader reader) {
        var rule = reader.as(Group.Rule.class).parse("port", text -> port(reader, text)).read();
        String address = rule.virtualAddress();
        boolean valid =
                address.equals(Group.Rule.ANY_ADDRESS) || HostAddress.parse(address) != null;
        reader.expect("virtual_addr", valid, ADDRESS_EXPECTED + ", or *");
        return rule;
    }

    private static int port(ElementReader reader, String text) {
        return text.equals("*") ? Group.Rule.ANY_PORT : reader.integer("port", 0, 1, 65535);
    }
}
