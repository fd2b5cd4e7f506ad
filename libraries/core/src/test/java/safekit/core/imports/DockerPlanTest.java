package safekit.core.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import safekit.core.imports.DockerObjects.Container;
import safekit.core.imports.DockerObjects.Mount;
import safekit.core.imports.DockerObjects.Port;
import safekit.core.imports.DockerObjects.Volume;
import safekit.core.imports.DockerPaths.Kind;

class DockerPlanTest {
    private static final String ROOT = "/var/lib/docker";
    private static final DockerPaths.Disk DISK = new Disk();

    /** A name with a dot is a file, unless it ends with .d. /link and /theirs lead to /srv. */
    private static final class Disk implements DockerPaths.Disk {
        @Override
        public String realPath(String path) {
            return path.replaceFirst("^/(link|theirs)\\b", "/srv")
                    .replace("/live/cert.pem", "/archive/cert1.pem")
                    .replace("/site/../", "/");
        }

        @Override
        public boolean exists(String path) {
            return !path.contains("missing");
        }

        @Override
        public boolean isDirectory(String path) {
            return !path.matches(".*\\w\\.\\w\\w+|.*/(\\.env|localtime)");
        }

        @Override
        public boolean isFile(String path) {
            return !isDirectory(path) && !path.endsWith(".sock");
        }

        @Override
        public boolean isLink(String path) {
            return path.matches("/link|/theirs|.*/live/cert.pem");
        }

        @Override
        public boolean isTrusted(String path) {
            return !path.startsWith("/theirs");
        }

        @Override
        public String read(String path) {
            if (path.endsWith("indented.yml")) {
                return "  services:\n    web:\n      env_file:\n        - ../shop.env\n      extends: {file: ../common.yml}\n";
            }
            if (path.equals("/srv/common.yml")) {
                return "include: [common.yml]\nservices:\n  web:\n    env_file: common.env\n";
            }
            return path.endsWith("compose.yml") ? "# A project\nservices:\n" : "  services: none\n";
        }

        @Override
        public boolean belongsToPackage(String path) {
            return !path.endsWith("/data");
        }

        @Override
        public boolean isHomeDirectory(String path) {
            return path.equals("/home/alice");
        }

        @Override
        public String fileSystem(String path) {
            return path.startsWith("/nas") ? "nfs4" : path.equals("/cache") ? "tmpfs" : "ext4";
        }

        @Override
        public List<String> mountPoints() {
            return List.of("/", "/nas", "/cache", "/disks/one");
        }
    }

    private static Container container(Map<String, String> labels, Mount... mounts) {
        return new Container(
                "web", "running", true, false, List.of(mounts), labels, List.of(), List.of());
    }

    private static DockerPaths paths(Container container) {
        var objects = new DockerObjects(List.of(container), List.of());
        return DockerPaths.of(
                objects, List.of(ROOT), List.of("/images/docker", "/opt/safekit"), DISK);
    }

    private static Mount bind(String source) {
        return new Mount(true, "", source, true);
    }

    @ParameterizedTest
    @CsvSource({
        "ro, /etc/netplan, NODE",
        "rw, /etc/netplan, SHARED",
        "ro, /etc/netplan/01.yaml, NODE",
        "ro, /etc/systemd/network, NODE",
        "ro, /etc/sysconfig, SHARED",
        "rw, /etc/wireguard, SHARED",
        "rw, /etc/localtime, NODE",
        "ro, /etc/ssl, SHARED",
        "ro, /etc/ssl/certs, NODE",
        "ro, /etc/ssl/shop, DIRECTORY",
        "ro, /etc/consul.d, DIRECTORY",
        "ro, /etc/default/shop.conf, FILE",
        "rw, /, NODE",
        "rw, /var/run/docker.sock, NODE",
        "rw, /srv/app.sock, NODE",
        "rw, /var/log, NODE",
        "ro, /var/log/shop, NODE",
        "rw, /var/log/shop, DIRECTORY",
        "rw, /usr/share/fonts, NODE",
        "rw, /usr/share/nginx/html, DIRECTORY",
        "rw, /usr/share/elasticsearch/data, DIRECTORY",
        "rw, /usr/lib/modules/data, NODE",
        "rw, /usr/local/bin, SHARED",
        "rw, /home/alice, SHARED",
        "rw, /home/shop, DIRECTORY",
        "ro, /home/alice/.ssh, SHARED",
        "rw, /images, SHARED",
        "rw, /opt/safekit/modules, SHARED",
        "rw, /disks, SHARED",
        "rw, /cache, NODE",
        "rw, /nas/photos, NETWORK",
        "rw, /var/lib/docker/volumes, COVERED",
        "rw, /srv/missing, MISSING",
        "rw, /link/site, DIRECTORY",
        "rw, /theirs/site, UNSAFE",
        "rw, /srv/100%, UNSAFE"
    })
    void only_what_belongs_to_a_container_moves(String mode, String path, Kind kind) {
        assertThat(paths(container(Map.of(), new Mount(true, "", path, mode.equals("rw")))).uses())
                .extracting(DockerPaths.Use::kind)
                .containsExactly(kind);
    }

    private static Map<String, String> project(String directory, String files) {
        return Map.of(
                "com.docker.compose.project.working_dir", directory,
                "com.docker.compose.project.config_files", files);
    }

    @Test
    void a_project_needs_a_compose_file_and_a_directory_of_its_own() {
        DockerPaths linked =
                paths(container(project("/link/site", "./compose.yml"), bind("/srv/site/uploads")));
        assertThat(linked.paths(Kind.DIRECTORY)).containsExactly("/srv/site");
        assertThat(linked.paths(Kind.FILE)).isEmpty();
        assertThat(linked.links(DISK)).containsExactly("/link\t/srv");
        assertThat(paths(container(project("/root", "compose.yml"))).paths(Kind.FILE))
                .containsExactly("/root/.env", "/root/compose.yml");
        assertThat(paths(container(project("/srv/secret", "other.yml"))).uses()).isEmpty();
    }

    @Test
    void a_renewed_certificate_and_the_environment_of_a_project_move() {
        DockerPaths paths =
                paths(
                        container(
                                project("/srv/site", "indented.yml"),
                                bind("/etc/acme/live/cert.pem")));
        assertThat(paths.paths(Kind.DIRECTORY)).containsExactly("/etc/acme", "/srv/site");
        assertThat(paths.paths(Kind.FILE))
                .containsExactly("/srv/common.env", "/srv/common.yml", "/srv/shop.env");
    }

    @Test
    void a_label_selects_only_environment_files() {
        var labels = new HashMap<>(project("/srv/site", "compose.yml"));
        labels.put("com.docker.compose.project.environment_file", "/srv/live.env,/srv/secret.key");
        assertThat(paths(container(labels)).paths(Kind.FILE)).containsExactly("/srv/live.env");
    }

    @Test
    void a_node_that_does_more_for_its_containers_is_refused_until_that_is_accepted() {
        var host =
                new DockerHost(
                        Rehearsal.Item.parse(
                                """
                                tcp\t22\tssh.service
                                tcp\t443\tnginx.service
                                tcp\tlocalhost:8080\tdocker.service
                                firewall\t-A DOCKER-USER -p tcp --dport 5432 -j DROP
                                """),
                        List.of("shop.service"),
                        List.of("/etc/cron.d/dump"));
        assertThat(host.describe()).hasSize(4).anyMatch(each -> each.contains("shop.service"));
        assertThat(host.objections(List.of()))
                .allMatch(each -> each.contains("server.safe"))
                .satisfiesExactly(
                        each -> assertThat(each).contains("5432"),
                        each -> assertThat(each).contains("8080", "nginx").doesNotContain("ssh"));
        assertThat(host.objections(List.of("firewall", "proxy"))).isEmpty();
    }

    @Test
    void a_path_cannot_add_a_line_to_the_report() {
        assertThat(
                        paths(container(Map.of(), bind("/a\nb"), bind("/etc"), bind("/srv/new")))
                                .unreplicated())
                .containsExactly(
                        "unreplicated\t/a\0b\tweb\tunsafe",
                        "unreplicated\t/etc\tweb\tshared",
                        "unreplicated\t/srv/new\tweb\t");
    }

    private static ImportPlan plan(DockerEngine engine, Container container, Volume... volumes) {
        var settings = new ImportSettings(Map.of("SIZE", "9G", "DIRECTORY", "/images/docker"));
        var objects = new DockerObjects(List.of(container), List.of(volumes));
        return new DockerPlan(
                        engine,
                        new DockerHost(List.of(), List.of(), List.of()),
                        objects,
                        paths(container),
                        settings)
                .describe(
                        new Destination("node1", "", true, List.of(), true, 1L << 40),
                        Amount.NOTHING);
    }

    private static DockerEngine usualEngine() {
        return new DockerEngine(
                "26.1.5",
                "inactive",
                "overlay2",
                List.of("name=seccomp"),
                List.of(),
                1,
                ROOT,
                List.of(new DockerEngine.Store(ROOT, ROOT, List.of())),
                new DockerEngine.Inside(
                        List.of(),
                        List.of(ROOT),
                        List.of(ROOT, ROOT + "/overlay2/1/merged", ROOT + "/volumes/nas/_data")),
                List.of("/etc/default/docker"),
                Map.of("lan", "eth1"),
                List.of("172.17.0.1"),
                List.of(),
                true);
    }

    @Test
    void each_obstacle_of_an_engine_is_an_objection() {
        var engine =
                new DockerEngine(
                        "26.1.5",
                        "active",
                        "zfs",
                        List.of("name=userns"),
                        List.of("overlay2.size=1G"),
                        1,
                        "/elsewhere",
                        List.of(new DockerEngine.Store("/images", "/real", List.of("untrusted"))),
                        new DockerEngine.Inside(
                                List.of("/images/link"),
                                List.of("/images/fstab"),
                                List.of("/images/volumes")),
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of("k8s.io"),
                        false);
        assertThat(String.join("\n", plan(engine, container(Map.of())).objections()))
                .contains("swarm", "zfs", "overlay2.size", "userns-remap", "k8s.io", "untrusted")
                .contains("/images is a link", "is inside /images", "/elsewhere")
                .contains("/images/link", "/images/fstab", "/images/volumes");
    }

    @Test
    void a_container_that_would_not_start_or_lose_data_is_refused() {
        var container =
                new Container(
                        "web",
                        "running",
                        true,
                        true,
                        List.of(new Mount(false, "a".repeat(64), "", true), bind("/theirs/site")),
                        Map.of(),
                        List.of(),
                        List.of(
                                new Port("", "80", true),
                                new Port("172.17.0.1", "81", true),
                                new Port("127.0.0.1", "82", true),
                                new Port("10.1.0.1", "83", true)));
        assertThat(plan(usualEngine(), container).objections())
                .satisfiesExactly(
                        each -> assertThat(each).contains("/theirs/site"),
                        each -> assertThat(each).contains("10.1.0.1"),
                        each -> assertThat(each).contains("--rm"));
        assertThat(new DockerObjects(List.of(container), List.of()).publishedPorts())
                .containsExactly(80);
    }

    @Test
    void the_plan_names_what_does_not_move() {
        ImportPlan plan =
                plan(
                        usualEngine(),
                        container(
                                Map.of(),
                                bind("/nas/photos"),
                                bind("/home"),
                                bind("/srv/declined")),
                        new Volume("remote", "rclone", "", "", ""),
                        new Volume("share", "local", "addr=nas", "nfs", ":/share"));
        assertThat(plan.objections()).isEmpty();
        assertThat(String.join("\n", plan.lines()))
                .containsSubsequence(
                        "Provide",
                        "/nas/photos",
                        "/etc/default/docker",
                        "eth1",
                        "rclone",
                        ":/share")
                .containsSubsequence("Not protected", "/home", "/srv/declined", "rootless");
    }
}
