package safekit.node.errd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.OtherModule;

/** Finds the module that starts and stops a service, under any of the service's names. */
public final class ServiceOwners {
    private final Systemctl systemctl;
    private final List<OtherModule> modules;
    private final Map<String, String> byUnit = new HashMap<>();

    public ServiceOwners(Systemctl systemctl, List<OtherModule> modules) throws IOException {
        this.systemctl = systemctl;
        this.modules = modules;
        for (OtherModule module : modules) {
            for (String service : module.services()) {
                units(service).forEach(each -> byUnit.putIfAbsent(each, module.name()));
            }
        }
    }

    /** For a name that may be an alias, a pattern or a wrapper. Null if no module has it. */
    public @Nullable String ofService(String service) throws IOException {
        for (String unit : units(service)) {
            String owner = ofUnit(unit);
            if (owner != null) {
                return owner;
            }
        }
        return null;
    }

    /** The same for the real name of a unit, which needs no call of systemctl. */
    public @Nullable String ofUnit(String name) {
        String unit = withSuffix(name);
        // docker.safe names its units only in these drop-ins.
        Path dropIns = systemctl.root().resolve("etc/systemd/system/" + unit + ".d");
        return modules.stream()
                .map(OtherModule::name)
                .filter(each -> Files.exists(dropIns.resolve("safekit-module-" + each + ".conf")))
                .findFirst()
                .orElse(byUnit.get(unit));
    }

    private List<String> units(String service) throws IOException {
        var units = new ArrayList<>(List.of(withSuffix(service)));
        if (systemctl.isBooted() && !modules.isEmpty()) {
            ResolvedService.of(systemctl, service)
                    .allIds()
                    .forEach(each -> units.add(withSuffix(each)));
        }
        return units;
    }

    private static String withSuffix(String name) {
        return name.endsWith(".service") ? name : name + ".service";
    }
}
