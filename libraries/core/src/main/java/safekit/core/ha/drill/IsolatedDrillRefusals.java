package safekit.core.ha.drill;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.Optional;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.User;
import safekit.core.diagnostics.problem.Text;

/**
 * The modules that cannot run in a sandbox. Templates are recognized by their variables, so that
 * this also covers modules that were created by earlier releases.
 */
public final class IsolatedDrillRefusals {
    private IsolatedDrillRefusals() {}

    /** Why this module cannot have an isolated drill; empty if it can. */
    public static Optional<Text> ofModule(ModuleConfig config) {
        User user = config.user();
        if (config.directories().isEmpty()) {
            return Optional.of(phrase("isolated.refused.mode"));
        }
        if (user == null) {
            return Optional.of(phrase("isolated.refused.scripts"));
        }

        if (config.kind().runsContainers()) {
            return Optional.empty();
        }
        if (sets(user, "REPLACES", "nfs-server.*")
                || starts(user, "nfs(-kernel)?-server|ksmbd|target|rtslib-fb-targetctl")) {
            return Optional.of(phrase("isolated.refused.kernel"));
        }
        if (sets(user, "VM_NAME", ".+")
                || sets(user, "ENGINE", "podman|docker")
                || starts(user, "docker|podman|containerd|k3s|libvirtd|libvirt-guests")) {
            return Optional.of(phrase("isolated.refused.nested"));
        }
        return sets(user, "OCF_AGENTS", ".+")
                ? Optional.of(phrase("isolated.refused.agents"))
                : Optional.empty();
    }

    private static boolean sets(User user, String name, String pattern) {
        return user.variables().stream()
                .anyMatch(each -> each.name().equals(name) && each.value().matches(pattern));
    }

    private static boolean starts(User user, String pattern) {
        return user.services().stream()
                .anyMatch(each -> each.matches("(" + pattern + ")(\\.service)?"));
    }
}
