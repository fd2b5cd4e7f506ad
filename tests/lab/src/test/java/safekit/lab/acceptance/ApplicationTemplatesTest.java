package safekit.lab.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import safekit.lab.host.Await;
import safekit.lab.product.Node;

/**
 * The delivered modules for PostgreSQL, MariaDB and nginx (docs/manual/applications.md) work with
 * the real programs. As an administrator does, the tests adapt only addresses and directories, and
 * here the timeout of the heartbeats.
 */
class ApplicationTemplatesTest extends OnServers {
    private static final String HOSTNAME =
            "events {} http { access_log off; server { listen 80; return 200 $hostname; } }";

    private static final List<String> MODULES = List.of("nginx", "postgresql", "mariadb");

    ApplicationTemplatesTest() {
        super(3, "farm");
    }

    static boolean hasPostgres() {
        return Files.isDirectory(Path.of("/usr/lib/postgresql"));
    }

    static boolean hasMariaDb() {
        return MariaDb.isInstalled();
    }

    static boolean hasNginx() {
        return Files.isExecutable(Path.of("/usr/sbin/nginx"));
    }

    @BeforeAll
    void cluster() {
        SharedStandby.configure(servers);
    }

    @BeforeEach
    void power() {
        if (!node1.host().isOn()) {
            node1.boot();
        }
    }

    /** The virtual address of this module. */
    private String address(String name) {
        return servers.lab().lans().getFirst().address(201 + MODULES.indexOf(name));
    }

    /**
     * Installs and configures a module on this node, after replacing texts in its userconfig.xml.
     */
    private Node module(Node node, String name, Map<String, String> adapted) {
        Node module = node.with(name);
        String id = "" + (2 + MODULES.indexOf(name));
        module.safekit("module", "install", "-m", name, "-M", id, name + ".safe").orThrow();
        String file = "safekit/modules/" + name + "/conf/userconfig.xml";
        var all = new TreeMap<>(adapted);
        all.put("10.1.0.126", address(name));
        all.forEach((example, here) ->
                module.sh(
                                "grep -q '%1$s' %3$s && sed -i 's|%1$s|%2$s|' %3$s"
                                        .formatted(example, here, file))
                        .orThrow());
        return module.order("config");
    }

    private String client(String... command) {
        return servers.lab().client().exec(command).orThrow().out();
    }

    /**
     * A database and how a test uses it. Its module has the same name.
     *
     * @param process the name of its first process
     * @param making makes one in $1
     * @param opening lets clients in, on the primary
     * @param client asks what follows
     */
    private record Database(
            String name, String process, String making, String opening, List<String> client) {}

    /**
     * Checks that what was written through the virtual address is there after the primary lost
     * power.
     */
    private void survivesAPowerOff(Database database) {
        Node node3 = nodes.getLast();
        String name = database.name();
        String directory = node1.host().disk().resolve(name).toString();
        long timeout = Await.patient(Duration.ofSeconds(5)).toSeconds();
        var adapted =
                Map.of(
                        "/srv/" + name,
                        directory,
                        "name=\"default\"",
                        "name=\"" + SharedStandby.lan(node1) + "\"",
                        "<heart>",
                        "<heart timeout=\"" + timeout + "s\">");
        node1.sh("mkdir " + directory).orThrow();
        node3.sh("mkdir " + directory).orThrow();
        Node primary = module(node1, name, adapted);
        Node secondary = module(node3, name, adapted);
        primary.attempt("prim");
        primary.logged("there is no database in <directory>").becomes("ALONE Ready");
        Await.until(
                "waitstart reports the failed start",
                PROGRESS,
                () ->
                        primary.attempt("waitstart")
                                .err()
                                .contains(name + " does not serve its clients"));
        primary.stop().becomes("STOP NotReady");
        primary.host().exec("sh", "-ec", database.making(), "make", directory).orThrow();
        primary.prim().becomes("ALONE Ready");
        secondary.second().becomes("SECOND Ready");
        primary.becomes("PRIM Ready").sh(database.opening()).orThrow();
        ask(database, "create table kept (word varchar(9)); insert into kept values ('promise')");
        if (name.equals("postgresql")) {
            moves(primary, secondary, directory);
        }
        Await.until(
                "its process is found",
                PROGRESS,
                () -> primary.resource("proc." + database.process()).equals("up"));
        node1.host().powerOff();
        secondary.becomes("ALONE Ready");
        assertThat(ask(database, "select word from kept")).isEqualTo("promise\n");
        node1.boot();
        ends(secondary, database.process() + " ");
        ends(primary, database.process() + " ");
    }

    /** The module follows its data to another directory, as after a major upgrade. */
    private static void moves(Node primary, Node secondary, String directory) {
        String[] move = {"module", "set-macro", "--yes", "--set", "DIRECTORY=" + directory + "-2"};
        assertThat(primary.attempt(move).succeeded()).as("a move without data").isFalse();
        secondary.stop().becomes("STOP NotReady");
        primary.stop().becomes("STOP NotReady");
        primary.sh("cp -a %1$s %1$s-2".formatted(directory)).orThrow();
        primary.order(move).order("keep", primary.name(), "--yes");
        secondary.start().becomes("SECOND Ready");
        primary.becomes("PRIM Ready");
        secondary.sh("test -s %s-2/PG_VERSION".formatted(directory)).orThrow();
    }

    private String ask(Database database, String question) {
        var words = new ArrayList<>(database.client());
        words.add(question);
        return client(words.toArray(String[]::new));
    }

    private static void ends(Node module, String process) {
        module.stop().becomes("STOP NotReady");
        assertThat(module.host().processes(process)).isEmpty();
        module.order("deconfig");
    }

    @Test
    @EnabledIf(value = "hasPostgres", disabledReason = "apt-get install postgresql")
    void postgresql_goes_on_with_its_data_after_a_power_off() {
        String making =
                """
                chown postgres "$1"
                runuser -u postgres -- /usr/lib/postgresql/*/bin/initdb "$1"
                echo "host all all 10.77.0.0/24 trust" >>"$1/pg_hba.conf"
                """;
        var client = List.of("psql", "-h", address("postgresql"), "-U", "postgres", "-qAtc");
        survivesAPowerOff(new Database("postgresql", "postgres", making, "true", client));
    }

    @Test
    @EnabledIf(value = "hasMariaDb", disabledReason = "apt-get install mariadb-server")
    void mariadb_goes_on_with_its_data_after_a_power_off() {
        String making = "mariadb-install-db --user=mysql --datadir=\"$1\"";
        String opening =
                "mariadb -e 'create user lab; create database lab; grant all on lab.* to lab;"
                        + " set global default_storage_engine = MyISAM'";
        var client = List.of("mariadb", "-h", address("mariadb"), "-ulab", "-Dlab", "-BNe");
        survivesAPowerOff(new Database("mariadb", "mariadbd", making, opening, client));
    }

    @Test
    @EnabledIf(value = "hasNginx", disabledReason = "apt-get install nginx")
    void nginx_answers_on_each_server_and_is_started_again_when_it_is_killed() {
        String file = node1.host().disk().resolve("nginx.conf").toString();
        client("sh", "-c", "for i in $(seq 101 130); do ip addr add 10.77.0.$i/24 dev eth0; done");
        // nginx would create its temporary directories on the machine, which other tests watch.
        nodes.forEach(node -> node.sh("mount -t tmpfs tmpfs /var/lib/nginx").orThrow());
        List<Node> farm =
                nodes.stream()
                        .map(node -> {
                            node.sh("echo '" + HOSTNAME + "' >nginx.conf").orThrow();
                            return module(node, "nginx", Map.of("/etc/nginx/nginx.conf", file));
                        })
                        .toList();
        farm.forEach(Node::start);
        farm.forEach(node -> node.becomes("UP Ready"));
        allAnswer();
        Node first = farm.getFirst().mark();
        long master = master(first);
        first.host().kill(master);
        first.logged(
                "Process nginx not running",
                "Action restart called by errd",
                "Local state UP Ready");
        assertThat(master(first)).isNotEqualTo(master);
        allAnswer();
        farm.forEach(node -> ends(node, "nginx: "));
    }

    private static long master(Node node) {
        Set<Long> masters = node.host().processes("nginx: master process").keySet();
        assertThat(masters).hasSize(1);
        return masters.iterator().next();
    }

    /**
     * Checks that all servers answer: 30 client addresses together reach each of them, and one
     * client always the same.
     */
    private void allAnswer() {
        String line =
                "for i in $(seq 101 130); do curl -s -m 5 --interface 10.77.0.$i http://%s; echo; done"
                        .formatted(address("nginx"));
        Await.until(
                "each server answers some clients",
                PROGRESS,
                () ->
                        client("sh", "-c", line)
                                .lines()
                                .collect(Collectors.toSet())
                                .equals(Set.of("node1", "node2", "node3")));
    }
}
