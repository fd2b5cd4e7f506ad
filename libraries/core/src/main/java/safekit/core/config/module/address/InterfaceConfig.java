package safekit.core.config.module.address;

import java.time.Duration;
import java.util.List;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * {@code <interface>}: an interface and its virtual addresses. An empty name means the interface
 * whose network has the virtual address. With {@code arpReroute} the node announces the addresses
 * every {@code arpInterval}, for {@code arpElapse}.
 */
public record InterfaceConfig(
        @Setting(name = "name") String name,
        @Setting(name = "check", byDefault = "on") boolean check,
        @Setting(name = "arpreroute", byDefault = "off") boolean arpReroute,
        @Setting(name = "arpinterval", byDefault = "60") Duration arpInterval,
        @Setting(name = "arpelapse", byDefault = "1200", min = 0) Duration arpElapse,
        @Child List<AddressHolder> holders,
        Source source) {
    /** The virtual addresses in the order of the file. */
    public List<AddressConfig> addresses() {
        return holders.stream().flatMap(holder -> holder.addresses().stream()).toList();
    }
}
