package safekit.core.config.module;

import java.util.List;
import safekit.core.config.HostAddress;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.application.User;
import safekit.core.config.module.replication.ReplicatedDirectory;

/**
 * The directories, virtual addresses and services that another module of this node uses already.
 */
public record OtherModule(
        String name,
        List<String> directories,
        List<HostAddress> virtualAddresses,
        List<String> services) {
    public OtherModule {
        directories = List.copyOf(directories);
        virtualAddresses = List.copyOf(virtualAddresses);
        services = List.copyOf(services);
    }

    /** What a module with this configuration uses. */
    public static OtherModule of(String name, ModuleConfig config) {
        User user = config.user();
        return new OtherModule(
                name,
                config.directories().stream().map(ReplicatedDirectory::directory).toList(),
                config.virtualAddresses().stream().map(AddressConfig::address).toList(),
                user == null ? List.of() : user.startedServices());
    }
}
