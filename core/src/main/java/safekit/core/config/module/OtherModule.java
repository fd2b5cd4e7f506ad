package safekit.core.config.module;

import java.util.List;
import safekit.core.config.HostAddress;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;

/** The directories and virtual addresses that another module of this node uses already. */
public record OtherModule(
        String name, List<String> directories, List<HostAddress> virtualAddresses) {
    public OtherModule {
        directories = List.copyOf(directories);
        virtualAddresses = List.copyOf(virtualAddresses);
    }

    /** What a module with this configuration uses. */
    public static OtherModule of(String name, ModuleConfig config) {
        return new OtherModule(
                name,
                config.directories().stream().map(ReplicatedDirectory::directory).toList(),
                config.virtualAddresses().stream().map(AddressConfig::address).toList());
    }
}
