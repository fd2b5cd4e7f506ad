package safekit.node.admin.imports;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.config.module.replication.Image;
import safekit.core.imports.Amount;
import safekit.core.imports.CopyList;
import safekit.core.imports.DockerEngine;
import safekit.core.imports.DockerHost;
import safekit.core.imports.DockerObjects;
import safekit.core.imports.DockerPaths;
import safekit.core.imports.DockerPlan;
import safekit.core.imports.ImportPlan;
import safekit.core.imports.ImportSettings;
import safekit.core.imports.Rehearsal;
import safekit.core.imports.ServerFacts;
import safekit.linux.file.DurableFile;
import safekit.linux.mount.MountTable;
import safekit.linux.process.Program;
import safekit.node.admin.imports.DockerClient.Value;
import safekit.node.cluster.OwnNode;
import safekit.node.home.Home;

/** This node's Docker engine. */
final class DockerSource implements Source {
    /**
     * Docker does not sync all of its files. Without delayed allocation, ext4 writes their data
     * before the rename that completes them, so a power loss does not leave them empty. The option
     * stays in the superblock.
     */
    static final List<String> NO_DELAYED_ALLOCATION =
            List.of("tune2fs", "-o", "nodelalloc", Image.FILE);

    private static final Duration MEASURE_TIMEOUT = Duration.ofMinutes(5);
    private static final int CONNECT_MILLIS = 3000;
    private static final int MAX_CHECKED_PORTS = 50;

    private final Home home;
    private final Path scripts;
    private final ImportSettings settings;
    private Map<String, String> notes = Map.of();
    private List<Rehearsal.Item> inventory = List.of();

    DockerSource(Home home, Path scripts, ImportSettings settings) {
        this.home = home;
        this.scripts = scripts;
        this.settings = settings;
    }

    /** What the proposals need, apart from the answers. */
    private record Survey(
            List<String> stores, DockerObjects objects, Amount amount, List<String> proposals) {}

    /** The paths that the containers use, and the links on the way to them. */
    private record Used(DockerPaths paths, List<String> links) {}

    @Override
    public SourceHost host() throws IOException, CommandFailed {
        return SourceHost.of(scripts, "");
    }

    @Override
    public List<String> discover(LastSurvey last) throws IOException {
        String module = settings.module().isEmpty() ? "docker" : settings.module();
        String directory =
                settings.directory().isEmpty()
                        ? "/var/lib/safekit-engines/" + module
                        : settings.directory();
        var lines = new ArrayList<>(DockerPlan.rejections(settings));
        lines.addAll(List.of("DIRECTORY=" + directory, "IMPORTED_FROM=" + NodeTools.hostName()));
        Survey survey;
        try {
            survey = last.get(Survey.class, "", this::firstSurvey);
        } catch (CommandFailed _) {
            return lines; // The plan says what is wrong with an engine that does not answer.
        }
        lines.addAll(survey.proposals());
        lines.add("SIZE=" + survey.amount().proposedImage(NodeTools.freeBytes(directory)));
        lines.addAll(
                DockerPlan.questions(used(survey.objects(), survey.stores(), directory).paths()));
        return lines;
    }

    private Survey firstSurvey() throws IOException, CommandFailed {
        List<String> stores = DockerClient.stores(DockerClient.info());
        DockerObjects objects = DockerClient.objects();
        var proposals = new ArrayList<String>();
        String version = NodeTools.run("dockerd", "--version").output().strip();
        if (version.matches("Docker version \\d+\\..*")) {
            proposals.add("DOCKER_VERSION=" + version.replaceFirst("\\D*(\\d+).*", "$1"));
        }
        proposals.add("DEFAULT_ROOT=" + configuredRoot("/dev/null"));
        proposals.add("PORTS=" + openPorts(objects));
        return new Survey(stores, objects, measure(stores), proposals);
    }

    /**
     * The data-root as the module's scripts find it, without asking the engine.
     *
     * @param file a daemon.json; empty for the engine's own
     */
    private String configuredRoot(String file) throws IOException {
        return String.join(
                "", NodeTools.lines(scripts.resolve("containers").toString(), "root", file));
    }

    /** Only those that answer: an image may publish a port for a feature that is switched off. */
    private static String openPorts(DockerObjects objects) throws IOException {
        // On the loopback address, Docker's proxy accepts every connection.
        String own =
                OwnNode.localAddresses().stream()
                        .filter(each ->
                                !each.address().isSix() && !each.interfaceName().equals("lo"))
                        .map(each -> each.address().toString())
                        .filter(each -> !each.startsWith("169.254."))
                        .findFirst()
                        .orElse("::1");
        return objects.publishedPorts().stream()
                .limit(MAX_CHECKED_PORTS)
                .filter(port -> isOpen(own, port))
                .map(String::valueOf)
                .collect(Collectors.joining(","));
    }

    private static boolean isOpen(String address, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static Amount measure(List<String> paths) throws IOException {
        return new Amount(total("--block-size=1", paths), total("--inodes", paths));
    }

    /** du also fails for a file that vanishes, but still prints the total. */
    private static long total(String unit, List<String> paths) throws IOException {
        Program.Result result =
                NodeTools.program(
                                List.of("du", "--summarize", "--one-file-system", "--total", unit))
                        .arguments(paths)
                        .run(MEASURE_TIMEOUT);
        String last = result.output().lines().reduce("", (_, line) -> line);
        if (!last.matches("\\d{1,18}\ttotal")) {
            throw NodeTools.failure("du", result);
        }
        return Long.parseLong(last.substring(0, last.indexOf('\t')));
    }

    /**
     * @param inImage the paths that the image has, or will have
     */
    private Used used(DockerObjects objects, List<String> inImage, String directory)
            throws IOException {
        var disk = new NodeDisk(home, MountTable.read());
        var covered = new ArrayList<>(inImage);
        covered.addAll(disk.replicatedDirectories());
        List<String> own = List.of(directory, home.safe().toString(), home.var().toString());
        try {
            DockerPaths paths = DockerPaths.of(objects, covered, own, disk);
            return new Used(paths, paths.links(disk));
        } catch (UncheckedIOException e) {
            throw new IOException("a path of a container cannot be examined: " + e.getMessage(), e);
        }
    }

    @Override
    public ImportPlan plan() throws IOException, CommandFailed {
        Path moved = Path.of("/etc/safekit-moved", settings.module());
        if (Files.exists(moved)) {
            throw new CommandFailed(
                            Code.CONFLICT,
                            "the engine of %s has already moved into a module %s"
                                    .formatted(NodeTools.hostName(), settings.module()))
                    .advise(
                            "to use its old data, run: %s",
                            "rm " + moved + " && systemctl start docker");
        }
        Value info = DockerClient.info();
        List<String> stores = DockerClient.stores(info);
        DockerObjects objects = DockerClient.objects();
        DockerPaths paths = used(objects, stores, settings.directory()).paths();
        List<String> units = NodeTools.lines(scripts.resolve("containers").toString(), "units");
        var host = new DockerHost(inventory(), units, jobs());
        return new DockerPlan(engine(info, stores), host, objects, paths, settings)
                .describe(
                        NodeTools.destination(home, settings.directory()),
                        measure(DockerPlan.copied(stores, paths)));
    }

    private DockerEngine engine(Value info, List<String> paths) throws IOException {
        var disk = new NodeDisk(home, MountTable.read());
        var stores = new ArrayList<DockerEngine.Store>();
        for (String path : paths) {
            stores.add(
                    new DockerEngine.Store(
                            path,
                            disk.realPath(path),
                            NodeTools.distrust(home, "require_root_only", path)));
        }
        // It also fails if /etc/fstab is empty.
        String fstab = NodeTools.run("findmnt", "--fstab", "-rn", "-o", "TARGET").output();
        return new DockerEngine(
                info.text("ServerVersion"),
                info.get("Swarm").text("LocalNodeState"),
                info.text("Driver"),
                info.items("SecurityOptions").map(Value::text).toList(),
                Value.parse(content("/etc/docker/daemon.json"))
                        .items("storage-opts")
                        .map(Value::text)
                        .toList(),
                NodeTools.lines("docker", "images", "--quiet").stream().distinct().count(),
                configuredRoot(""),
                stores,
                new DockerEngine.Inside(
                        linksIn(Path.of(paths.getFirst())),
                        fstab.lines().map(ServerFacts::unescape).toList(),
                        disk.mountPoints()),
                settingsOfNode(),
                DockerClient.parents(),
                OwnNode.localAddresses().stream()
                        .filter(each -> each.interfaceName().matches("docker0|br-[0-9a-f]+"))
                        .map(each -> each.address().toString())
                        .toList(),
                otherNamespaces(),
                NodeTools.run("pgrep", "-x", "rootlesskit").succeeded());
    }

    /** The files of cron and systemd that run Docker's commands, or renew certificates. */
    private static List<String> jobs() throws IOException {
        // It also fails for a directory that does not exist.
        return NodeTools.run(
                        "grep",
                        "-rlsE",
                        "--exclude=docker.*",
                        "--exclude=safekit-*",
                        "^[^#]*\\b(docker(-compose)? +[a-z-]|certbot )",
                        "/etc/crontab",
                        "/etc/cron.d",
                        "/etc/cron.hourly",
                        "/etc/cron.daily",
                        "/etc/cron.weekly",
                        "/var/spool/cron",
                        "/etc/systemd/system")
                .output()
                .lines()
                .toList();
    }

    /** Empty if the file does not exist. */
    private static String content(String file) throws IOException {
        return Files.exists(Path.of(file))
                ? new String(Files.readAllBytes(Path.of(file)), StandardCharsets.UTF_8)
                : "";
    }

    private static List<String> linksIn(Path root) throws IOException {
        var links = new ArrayList<String>();
        for (Path top : List.of(root, root.resolve("volumes"))) {
            if (Files.isDirectory(top)) {
                try (Stream<Path> files = Files.walk(top, top.equals(root) ? 1 : 2)) {
                    files.filter(Files::isSymbolicLink).forEach(each -> links.add(each.toString()));
                } catch (UncheckedIOException e) {
                    throw new IOException(top + " cannot be read: " + e.getMessage(), e);
                }
            }
        }
        return links;
    }

    private static List<String> settingsOfNode() throws IOException {
        var files = new ArrayList<String>();
        for (String line :
                NodeTools.lines(
                        "systemctl",
                        "show",
                        "--value",
                        "--property=DropInPaths",
                        "docker.service")) {
            Stream.of(line.split(" ", -1))
                    .filter(each -> each.startsWith("/etc/") && !each.contains("/safekit-"))
                    .forEach(files::add);
        }
        for (String file : List.of("/etc/default/docker", "/etc/sysconfig/docker")) {
            if (content(file).lines().anyMatch(line -> line.matches("[A-Za-z].*"))) {
                files.add(file);
            }
        }
        return files;
    }

    private static List<String> otherNamespaces() throws IOException {
        var used = new ArrayList<String>();
        if (DockerClient.hasOwnContainerd() && NodeTools.has("ctr")) {
            for (String name : NodeTools.lines("ctr", "namespaces", "list", "--quiet")) {
                if (!name.matches("(plugins\\.)?moby.*")
                        && !NodeTools.lines(
                                        "ctr", "--namespace", name, "containers", "list", "--quiet")
                                .isEmpty()) {
                    used.add(name);
                }
            }
        }
        return used;
    }

    @Override
    public CopyList survey(boolean measures) throws IOException, CommandFailed {
        Files.createDirectories(Path.of("/etc/docker")); // For a later daemon.json.
        List<String> stores = DockerClient.stores(DockerClient.info());
        Used used = used(DockerClient.objects(), stores, settings.directory());
        List<String> paths = DockerPlan.copied(stores, used.paths());
        notes = Map.of("mounts", CopyList.text(paths), "links", CopyList.text(used.links()));
        inventory = inventory();
        return new CopyList(paths, List.of(), DockerClient.units(), 0);
    }

    private List<Rehearsal.Item> inventory() throws IOException, CommandFailed {
        return Rehearsal.Item.parse(host().run("inventory", List.of("all")));
    }

    @Override
    public void adapt(OpenImage image) throws IOException {
        image.write(notes);
    }

    @Override
    public Rehearsal rehearsal() {
        return Rehearsal.of(inventory, DockerHost::belongsToEngine, Set.of());
    }

    @Override
    public boolean needsBlock() {
        return false;
    }

    @Override
    public List<String> commandAfterUnmount() {
        return NO_DELAYED_ALLOCATION;
    }

    /**
     * What the running module does not replicate, as lines of its report. This also stores the
     * links of new containers in the image, for the other node.
     */
    List<String> unreplicated() throws IOException, CommandFailed {
        Path notes = Path.of(settings.directory(), "import");
        List<String> mounts = Files.readAllLines(notes.resolve("mounts"));
        Used used = used(DockerClient.objects(), mounts, settings.directory());
        var lines = new ArrayList<String>();
        for (String store : DockerClient.stores(DockerClient.info())) {
            if (!mounts.contains(store)) {
                lines.add("unreplicated\t" + store + "\t\tstore");
            }
        }
        lines.addAll(used.paths().unreplicated());
        String links = CopyList.text(used.links());
        if (!links.isEmpty() && !links.equals(content(notes.resolve("links").toString()))) {
            DurableFile.write(notes.resolve("links"), links);
        }
        return lines;
    }
}
