package safekit.core.web;

import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.address.Group;
import safekit.core.config.module.address.VirtualIp;
import safekit.core.config.module.application.User;
import safekit.core.config.module.checker.Checker;

/** Who needs port 9010 of a node. Each constant includes those before it. */
public enum PortDemand {
    /** The port is served on the loopback address only. */
    LOCAL,
    /** The module checkers of other nodes. */
    NODES,
    /** Perhaps a load balancer or a browser, which the administrator admits in the firewall. */
    POSSIBLE,
    /** A load balancer, which SafeKit admits in the firewall. */
    DECLARED;

    private static final int PORT = 9010;

    public static PortDemand of(ModuleConfig module) {
        User user = module.user();
        if (user != null && user.isProbed()) {
            return DECLARED;
        }
        VirtualIp vip = module.vip();
        if (vip == null
                || vip.addresses().isEmpty()
                || vip.groups().stream()
                        .flatMap(group -> group.rules().stream())
                        .anyMatch(rule ->
                                rule.port() == PORT || rule.port() == Group.Rule.ANY_PORT)) {
            return POSSIBLE;
        }
        return module.checkers().stream()
                        .anyMatch(each ->
                                each instanceof Checker.Module checker
                                        && !checker.to().address().host().equals("127.0.0.1"))
                ? NODES
                : LOCAL;
    }

    public PortDemand and(PortDemand other) {
        return compareTo(other) < 0 ? other : this;
    }
}
