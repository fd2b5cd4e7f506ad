package safekit.core.config.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import safekit.core.diagnostics.problem.Text;

/** What an administrator should know about a service, besides its directories and ports. */
public final class ServiceAdvice {
    private static final Map<String, String> SERVICES_BY_TEMPLATE =
            Map.of(
                    "postgresql.safe", "postgresql(-[0-9]+|@.+)?",
                    "mariadb.safe", "mariadb",
                    "redis.safe", "(redis|valkey)(-server)?",
                    "mosquitto.safe", "mosquitto",
                    "apache.safe", "apache2|httpd",
                    "nginx.safe", "nginx",
                    "samba.safe", "smbd?",
                    "nfs.safe", "nfs-(kernel-)?server",
                    "container.safe", "docker|podman",
                    "kvm.safe", "libvirtd|virtqemud");

    private ServiceAdvice() {}

    /** The template of the catalog that is made for this service. */
    public static Optional<String> template(String service) {
        return SERVICES_BY_TEMPLATE.entrySet().stream()
                .filter(each -> service.matches(each.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    public static List<Text> of(ObservedService service) {
        String name = service.name();
        var advice = new ArrayList<Text>();
        template(name).ifPresent(each -> advice.add(phrase("init.template", name, each)));
        if (name.matches("postfix(@.+)?|exim4?")) {
            advice.add(phrase("init.mail", name));
        }
        if (!service.running()) {
            advice.add(phrase("init.stopped", name));
        }
        if (service.dynamicUser()) {
            advice.add(phrase("init.user.dynamic", name));
        } else if (!service.user().equals("root")) {
            advice.add(phrase("init.user", name, service.user()));
        } else if (service.running()) {
            advice.add(phrase("init.user.root", name));
        }
        return advice;
    }
}
