package safekit.core.config.cluster;

import org.jspecify.annotations.Nullable;
import safekit.core.config.HostAddress;
import safekit.core.config.Word;
import safekit.core.config.xml.Setting;
import safekit.core.config.xml.Source;

/**
 * A node on one lan. Other nodes reach it at {@code address}. {@code localAddress} is the address
 * of its own interface if that is another one, behind NAT.
 */
public record Node(
        @Setting(name = "name", required = true) String name,
        @Setting(name = "addr", required = true) HostAddress address,
        @Setting(name = "laddr") @Nullable HostAddress localAddress,
        @Setting(name = "access") @Nullable Access access,
        Source source) {
    /** What a node may do on the others (docs/manual/security.md). Without a value, it is full. */
    public enum Access implements Word {
        FULL,
        RESTRICTED
    }

    /** The address of the node's own interface, by which the node also recognises itself. */
    public HostAddress ownAddress() {
        return localAddress == null ? address : localAddress;
    }
}
