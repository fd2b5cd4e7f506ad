package safekit.core.config.module.address;

import java.util.List;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * {@code <vip>}: the interfaces with their virtual addresses, and the load-balancing groups of a
 * farm.
 */
public record VirtualIp(
        @Setting(name = "tcpreset", byDefault = "on") boolean tcpReset,
        @Setting(name = "scriptcontrol", byDefault = "off") boolean scriptControl,
        @Child(name = "interface", in = "interface_list", keepEmpty = true)
                List<InterfaceConfig> interfaces,
        @Child(name = "group", in = "loadbalancing_list") List<Group> groups,
        Source source) {
    /** All virtual addresses in the order of the file. */
    public List<AddressConfig> addresses() {
        return interfaces.stream().flatMap(each -> each.addresses().stream()).toList();
    }
}
