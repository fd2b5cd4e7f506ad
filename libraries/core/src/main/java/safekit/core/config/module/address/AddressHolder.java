package safekit.core.config.module.address;

import java.util.List;
import safekit.core.config.Word;
import safekit.core.config.xml.Child;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * What holds virtual addresses on an interface: the interface itself, or a virtual MAC address that
 * several nodes share.
 */
public sealed interface AddressHolder {
    /** The addresses in the order of the file. */
    List<AddressConfig> addresses();

    Source source();

    /** {@code <real_interface>}: further addresses of the interface itself. */
    @Child(name = "real_interface")
    record Real(@Child(name = "virtual_addr") List<AddressConfig> addresses, Source source)
            implements AddressHolder {}

    /**
     * {@code <virtual_interface>}: addresses that several nodes share. If {@code mac} is empty, the
     * MAC address follows from the first IP address.
     */
    @Child(name = "virtual_interface")
    record Virtual(
            @Setting(name = "type", byDefault = "vmac_directed") Type type,
            @Setting(name = "addr") String mac,
            @Child(name = "virtual_addr") List<AddressConfig> addresses,
            Source source)
            implements AddressHolder {}

    /** How clients reach a farm's address; docs/manual/addresses.md compares the two types. */
    enum Type implements Word {
        VMAC_DIRECTED,
        VMAC_INVISIBLE
    }
}
