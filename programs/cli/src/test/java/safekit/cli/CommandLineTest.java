package safekit.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.commons.cli.Options;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.core.protocol.local.BadLocalMessage;
import safekit.core.protocol.local.LocalCodec;
import safekit.core.protocol.local.LocalMessage.Exit;
import safekit.core.protocol.local.LocalMessage.Output;

@Tag("extended")
class CommandLineTest {
    @TempDir Path directory;

    private record Result(int code, String out, String err) {}

    @Test
    void options_stand_anywhere_behind_the_verb() throws UsageError {
        assertThat(read("prim fullsync -m a -u x@y"))
                .containsExactlyInAnyOrder("module=a", "user=x@y", "fullsync=fullsync");
        assertThat(read("prim -u x@y -m a fullsync"))
                .containsExactlyInAnyOrder("module=a", "user=x@y", "fullsync=fullsync");
        assertThat(read("state -lq -m a")).containsExactlyInAnyOrder("module=a", "quiet=on");
        assertThat(read("cluster config lock")).containsExactly("lock=lock");
        assertThat(read("cluster config --stop-modules c.xml"))
                .containsExactly("stopmodules=on", "file=c.xml");
        assertThat(read("config -m app --peer node3")).containsExactly("module=app", "peer=node3");
        assertThat(read("cluster config c.xml unlock"))
                .containsExactlyInAnyOrder("file=c.xml", "lock=unlock");
        assertThat(read("set -m a -r x.y -v down -n"))
                .containsExactlyInAnyOrder("module=a", "resource=x.y", "value=down", "nolog=on");
    }

    @Test
    void names_numbers_and_choices_bear_capitals_and_blanks() throws UsageError {
        List<String> boot = List.of("boot", "ON", "-m", " a ");
        assertThat(new Usage(Commands.find(boot)).read(boot, Map.of()))
                .containsExactlyInAnyOrder("value=on", "module=a");
        List<String> wait = List.of("waitstart", "-m", "a", "-t", " 5");
        assertThat(new Usage(Commands.find(wait)).read(wait, Map.of()))
                .containsExactlyInAnyOrder("module=a", "seconds=5");
        List<String> text = List.of("printe", " ON ", "-m", "a");
        assertThat(new Usage(Commands.find(text)).read(text, Map.of())).contains("message= ON ");
    }

    @Test
    void an_option_with_dots_may_be_repeated_and_others_not() throws UsageError {
        assertThat(read("whatif -m a --set tcp.x=down --set tcp.y=up --after 20s"))
                .containsExactlyInAnyOrder("module=a", "set=tcp.x=down\ntcp.y=up", "after=20s");
        assertThatThrownBy(() -> read("whatif -m a --after 1s --after 2s"))
                .isInstanceOf(UsageError.class);
    }

    @Test
    void the_variable_of_scripts_stands_in_for_the_module() throws UsageError {
        List<String> words = List.of("stop", "-i", "start_prim");
        assertThat(new Usage(Commands.find(words)).read(words, Map.of("SAFEMODULE", "m")))
                .containsExactly("module=m", "identity=start_prim");
        List<String> ports = List.of("module", "getports");
        assertThat(new Usage(Commands.find(ports)).read(ports, Map.of("SAFEMODULE", "m")))
                .containsExactly("module=m");
        List<String> byId = List.of("module", "getports", "-i", "2");
        assertThat(new Usage(Commands.find(byId)).read(byId, Map.of("SAFEMODULE", "m")))
                .containsExactly("id=2");
    }

    @Test
    void exit_codes_and_texts() throws IOException, InterruptedException {
        assertThat(safekit("-p"))
                .isEqualTo(
                        new Result(
                                0,
                                """
                                SAFE="/opt/safekit"
                                SAFEVAR="%1$s"
                                SAFEBIN="/opt/safekit/private/bin"
                                SAFECONF="/opt/safekit/private/conf"
                                """
                                        .formatted(directory),
                                ""));
        Result usage = safekit("start", "-x");
        assertThat(usage.code()).isEqualTo(2);
        assertThat(usage.err()).startsWith("Error: start: ").contains("usage: safekit start -m AM");
        assertThat(safekit("strat", "-m", "a").err()).contains("there is no command 'strat'");
    }

    @Test
    void the_commands_of_the_windows_snmp_agent_point_to_snmpd()
            throws IOException, InterruptedException {
        Result agent = safekit("safeagent", "start");
        assertThat(agent.code()).isEqualTo(1);
        assertThat(agent.err())
                .startsWith("Error: safeagent is obsolete on Linux")
                .contains(".1.3.6.1.4.1.107.175.10 /opt/safekit/snmp/bin/snmpsafekit");
        assertThat(safekit("boot", "snmpstatus").err())
                .startsWith("Error: boot snmpstatus is obsolete on Linux");
    }

    @Test
    void what_is_misspelt_or_missing_is_named() throws IOException, InterruptedException {
        assertThat(safekit("stat").err())
                .isEqualTo("Error: there is no command 'stat'; did you mean 'status', 'state'?\n");
        assertThat(safekit("module", "lst").err())
                .isEqualTo(
                        "Error: there is no command 'module lst'; did you mean 'module list'?\n");
        assertThat(safekit("module").err())
                .startsWith("Error: 'module' needs a subcommand: 'module start', ")
                .contains("'module install', ");
        assertThat(safekit("xyzzy").err())
                .isEqualTo("Error: there is no command 'xyzzy'; see safekit help --all\n");
        assertThat(safekit("log", "-m", "a", "-s", "x").err())
                .startsWith("Error: log: -s takes a number, not 'x'\nusage: safekit log ");
        assertThat(safekit("log", "-m", "a", "-l", "de").err())
                .startsWith("Error: log: -l takes en|fr, not 'de'\n");
        assertThat(safekit("module", "getports").err())
                .startsWith("Error: module getports: it needs -m AM or -i id\n");
    }

    @Test
    void help_is_an_overview_or_for_one_command() throws IOException, InterruptedException {
        assertThat(safekit("help")).isEqualTo(new Result(0, Help.overview(), ""));
        assertThat(safekit()).isEqualTo(new Result(2, "", Help.overview()));
        Result start = safekit("start", "-h");
        assertThat(start.code()).isZero();
        assertThat(start.out()).startsWith("usage: safekit start -m AM ");
        assertThat(safekit("--version")).isEqualTo(new Result(0, "SafeKit (unpackaged)\n", ""));
    }

    @Test
    void no_failure_of_the_state_word_looks_like_a_state()
            throws IOException, InterruptedException {
        assertThat(safekit("state", "-lq", "-m").code()).isEqualTo(255);
        assertThat(safekit("state", "-lq", "-m", "a").code()).isEqualTo(255);
        List<Path> incomplete =
                List.of(
                        classes("libraries/core"),
                        classes("libraries/api"),
                        classes("programs/cli"));
        assertThat(safekit(incomplete, directory, "state", "-lq", "-m", "a").code()).isEqualTo(255);
    }

    @Test
    void without_daemon_it_waits_ten_seconds() throws IOException, InterruptedException {
        long start = System.nanoTime();
        assertThat(safekit("level"))
                .isEqualTo(
                        new Result(
                                3,
                                "Waiting for safeadmin ..........\n",
                                "Error: safeadmin administrator daemon not running\n"));
        assertThat(System.nanoTime() - start).isGreaterThan(9_900_000_000L);
    }

    @Test
    void a_daemon_that_takes_nothing_is_as_good_as_none() throws IOException, InterruptedException {
        try (var hung = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            hung.bind(UnixDomainSocketAddress.of(directory.resolve("safeadmin.sock")));
            assertThat(safekit("level"))
                    .isEqualTo(
                            new Result(
                                    3,
                                    "Waiting for safeadmin ..........\n",
                                    "Error: safeadmin administrator daemon not running\n"));
        }
    }

    @Test
    void what_was_acknowledged_may_take_its_time() throws Exception {
        try (var slow = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            slow.bind(UnixDomainSocketAddress.of(directory.resolve("safeadmin.sock")));
            Thread.ofPlatform().daemon().start(() -> answer(slow));
            assertThat(safekit("level")).isEqualTo(new Result(4, "late\n", ""));
        }
    }

    /**
     * Stands for safeadmin: acknowledges at once, and answers later than it may take to
     * acknowledge.
     */
    private static void answer(ServerSocketChannel listener) {
        try (SocketChannel channel = listener.accept()) {
            channel.write(LocalCodec.encode(new Output(1, new byte[0])));
            LockSupport.parkNanos(11_000_000_000L);
            channel.write(LocalCodec.encode(Output.of(1, "late\n")));
            channel.write(LocalCodec.encode(new Exit(4)));
        } catch (IOException | BadLocalMessage e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void a_reader_that_leaves_gets_no_error_but_a_full_disk_does() throws Exception {
        try (var talking = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            talking.bind(UnixDomainSocketAddress.of(directory.resolve("safeadmin.sock")));
            Thread.ofPlatform().daemon().start(() -> talk(talking));
            assertThat(inShell("\"$@\" level | head -n 1")).isEqualTo(new Result(0, "line\n", ""));
            Thread.ofPlatform().daemon().start(() -> talk(talking));
            assertThat(inShell("\"$@\" level >/dev/full"))
                    .isEqualTo(new Result(1, "", "Error: No space left on device\n"));
        }
    }

    /** Stands for safeadmin: prints lines until the command has ended. */
    private static void talk(ServerSocketChannel listener) {
        try (SocketChannel channel = listener.accept()) {
            while (channel.isOpen()) {
                channel.write(LocalCodec.encode(Output.of(1, "line\n")));
            }
        } catch (IOException ended) {
            // That is what it waited for.
        } catch (BadLocalMessage e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void a_socket_that_cannot_be_reached_is_said_at_once()
            throws IOException, InterruptedException {
        Path loop = directory.resolve("safeadmin.sock");
        Files.createSymbolicLink(loop, loop);
        String why = "Too many levels of symbolic links";
        assertThat(safekit("level"))
                .isEqualTo(new Result(1, "", "Error: %s: %s\n".formatted(loop, why)));
        Path longest = directory.resolve("x".repeat(110));
        assertThat(safekit(longest, "level").err())
                .isEqualTo("Error: " + longest + "/safeadmin.sock: Unix domain path too long\n");
        assertThat(safekit(longest, "state", "-lq", "-m", "a").code()).isEqualTo(255);
    }

    private static List<String> read(String line) throws UsageError {
        List<String> words = List.of(line.split(" ", -1));
        return new Usage(Commands.find(words)).read(words, Map.of());
    }

    private Result safekit(String... arguments) throws IOException, InterruptedException {
        return safekit(directory, arguments);
    }

    private static Result safekit(Path var, String... arguments)
            throws IOException, InterruptedException {
        return safekit(places(), var, arguments);
    }

    /** Runs a line of the shell, in which {@code "$@"} is the command. */
    private Result inShell(String line) throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of("env", "LC_ALL=C", "sh", "-c", line, "sh"));
        words.addAll(command(places(), directory));
        return run(words);
    }

    private static List<Path> places() {
        return List.of(
                classes("libraries/core"),
                classes("libraries/api"),
                classes("libraries/linux"),
                classes("programs/cli"),
                library());
    }

    private static Path classes(String part) {
        return Path.of(System.getProperty("repository.root", ".."), part, "target/classes");
    }

    /** The jar of commons-cli. */
    private static Path library() {
        return Path.of(Options.class.getProtectionDomain().getCodeSource().getLocation().getPath());
    }

    private static Result safekit(List<Path> places, Path var, String... arguments)
            throws IOException, InterruptedException {
        var words = new ArrayList<>(command(places, var));
        words.addAll(List.of(arguments));
        return run(words);
    }

    private static List<String> command(List<Path> places, Path var) {
        return List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-cp",
                places.stream().map(Path::toString).collect(Collectors.joining(":")),
                Main.class.getName(),
                "/opt/safekit",
                var.toString());
    }

    private static Result run(List<String> words) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().remove("SAFEMODULE");
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), out, err);
    }

    @Test
    void the_nodes_may_be_named_anywhere() throws IOException, InterruptedException {
        assertThat(safekit("config", "-H", "a,b", "-E").err()).contains("-E: it needs AM");
        for (String[] each :
                new String[][] {
                    {"config -H a,b -E db", "-H a,b -E db"},
                    {"-H a,b config -E db", "-H a,b -E db"},
                    {"-E db -H a,b", "-H a,b -E db"},
                    {"-G -H=*", "-H * -G"},
                    {"module -H a list", "-H a module list"},
                    {"config -m db -H a", "-H a config -m db"},
                    {"state -lq -H a -m db", "-H a state -lq -m db"},
                    {"kill -argregex -H -name x", "kill -argregex -H -name x"},
                    {"printi -m db -- -H a", "printi -m db -- -H a"},
                    {"state -H", "-H"}
                }) {
            assertThat(OnNodes.normalize(List.of(each[0].split(" ", -1))))
                    .containsExactly(each[1].split(" ", -1));
        }
    }
}
