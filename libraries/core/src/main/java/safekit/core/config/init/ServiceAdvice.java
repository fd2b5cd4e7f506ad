package safekit.core.config.init;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.config.module.replication.Paths;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.replication.Rfs;
import safekit.core.diagnostics.problem.Text;

/** What an administrator should know about a service, besides its directories and ports. */
public final class ServiceAdvice {
    /** These templates have no mirror of their own in the catalog. */
    private static final Map<String, String> ONLY_PARTS =
            Map.of(
                    "nginx",
                    "nginx",
                    "php-fpm",
                    "php[0-9.]*-fpm",
                    "postfix",
                    "postfix(@-)?",
                    "dovecot",
                    "dovecot",
                    "rabbitmq",
                    "rabbitmq-server");

    private static final Map<String, String> PARTS_AND_MODULES =
            Map.of(
                    "postgresql",
                    "postgresql(-[0-9]+|@.+)?",
                    "mariadb",
                    "mariadb",
                    "redis",
                    "(redis|valkey)(-server)?",
                    "mosquitto",
                    "mosquitto",
                    "apache",
                    "apache2|httpd",
                    "samba",
                    "smbd?");
    private static final Map<String, String> ONLY_MODULES =
            Map.of(
                    "nfs",
                    "nfs-(kernel-)?server",
                    "container",
                    "podman",
                    "docker",
                    "docker",
                    "kvm",
                    "libvirtd|virtqemud");

    /** The services of the machine itself, which are not offered for a module. */
    private static final Pattern OF_THE_MACHINE =
            Pattern.compile(
                    "(systemd-|user@|safe(admin|webserver|notif|kit)|dbus|ifup@).*|.*getty.*|sshd?|crond?|atd|r?syslog(-ng)?|chronyd?|ntp\\w*"
                            + "|polkit|auditd|firewalld|NetworkManager|irqbalance|qemu-guest-agent|unattended-upgrades|epmd");

    private static final Pattern CONTAINER_COMMAND =
            Pattern.compile(
                    "^[^#]*?(?<![\\w.-])(docker|podman)(-compose\\s|\\s+(-\\S+\\s+(\\S+\\s+)?){0,4}(compose|run|start|pod|kube)\\s)");

    private ServiceAdvice() {}

    /** The template that protects the containers that one of these commands starts. */
    public static Optional<String> containerTemplate(List<String> commands) {
        return commands.stream()
                .map(CONTAINER_COMMAND::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1).equals("docker") ? "docker.safe" : "server.safe")
                .findFirst();
    }

    /** The mirror of the catalog that is made for this service alone. */
    public static Optional<String> template(String service) {
        return find(PARTS_AND_MODULES, service)
                .or(() -> find(ONLY_MODULES, service))
                .map(each -> each + ".safe");
    }

    /** The template that describes this service as a part of any module. */
    public static Optional<String> part(String service) {
        return find(PARTS_AND_MODULES, service).or(() -> find(ONLY_PARTS, service));
    }

    public static boolean needsOwnModule(String service) {
        return find(ONLY_MODULES, service).isPresent();
    }

    public static boolean belongsToMachine(String service) {
        return OF_THE_MACHINE.matcher(service).matches();
    }

    private static Optional<String> find(Map<String, String> patterns, String service) {
        return patterns.entrySet().stream()
                .filter(each -> service.matches("(" + each.getValue() + ")(\\.service)?"))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    public static List<Text> of(ObservedService service) {
        String name = service.name();
        var advice = new ArrayList<Text>();
        template(name)
                .filter(_ -> needsOwnModule(name))
                .ifPresent(each -> advice.add(phrase("init.template", name, each)));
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

    /** A warning if a service without a template names its data after the node. */
    public static List<Text> ofHostName(ObservedService service, String host) {
        Pattern word = Pattern.compile("(?<!\\p{Alnum})" + Pattern.quote(host) + "(?!\\p{Alnum})");
        return part(service.name()).isPresent() || service.name().contains(host)
                ? List.of()
                : service.paths().stream()
                        .filter(each ->
                                each.evidence() == ObservedService.Evidence.OPEN_FOR_WRITING
                                        && word.matcher(each.path()).find())
                        .limit(1)
                        .map(each -> phrase("init.data.host", each.path(), service.name()))
                        .toList();
    }

    /** Names the directories with {@code commit="sync"} to which newly added services write. */
    public static List<String> needingCommitOnWrite(
            Rfs rfs, List<ObservedService> services, List<ServiceDescription> templates) {
        List<String> used =
                Stream.concat(
                                services.stream()
                                        .flatMap(each -> each.paths().stream())
                                        .filter(each -> each.evidence().isOfWriting())
                                        .map(ObservedService.UsedPath::path),
                                templates.stream().flatMap(each -> each.values("DATA").stream()))
                        .toList();
        return rfs.directories().stream()
                .filter(each ->
                        Objects.requireNonNullElse(each.commit(), rfs.commit()) == Rfs.Commit.SYNC)
                .map(ReplicatedDirectory::directory)
                .filter(directory ->
                        used.stream().anyMatch(path -> Paths.contains(directory, path)))
                .toList();
    }
}
