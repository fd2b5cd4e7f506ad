package safekit.core.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.imports.DockerObjects.Container;
import safekit.core.imports.DockerPaths.Kind;
import safekit.core.imports.DockerPaths.Mode;
import safekit.core.imports.DockerPaths.Use;

/** The plan of docker.safe. */
public record DockerPlan(
        DockerEngine engine,
        DockerHost host,
        DockerObjects objects,
        DockerPaths paths,
        ImportSettings settings) {
    private static final int ANONYMOUS_NAME_LENGTH = 64;

    /** Docker's own mounts, relative to the data-root. */
    private static final Pattern OWN_MOUNT =
            Pattern.compile(
                    "(overlay2|fuse-overlayfs|rootfs|containers|plugins|buildkit|tmp)/.*|volumes/.*/_data");

    /** What goes into the image: the stores, and the single files that containers use. */
    public static List<String> copied(List<String> stores, DockerPaths paths) {
        return Stream.concat(stores.stream(), paths.paths(Kind.FILE).stream()).toList();
    }

    /** A question for each directory that can be replicated, in the form of setup discover. */
    public static List<String> questions(DockerPaths paths) {
        var lines = new ArrayList<String>();
        List<String> directories = paths.paths(Kind.DIRECTORY);
        for (int i = 0; i < directories.size(); i++) {
            lines.add(
                    "<parameter name=\"DIRECTORY_%d\" type=\"replicated\" use=\"optional\" label=\"Directory of a bind mount or Compose project to replicate\"/>"
                            .formatted(i + 1));
            lines.add("DIRECTORY_%d=%s".formatted(i + 1, directories.get(i)));
        }
        return lines;
    }

    /** The wrong answers, in the same form. */
    public static List<String> rejections(ImportSettings settings) {
        return settings.get("PORTS").matches("(none|\\d{1,5}( *, *\\d{1,5})*)?")
                ? List.of()
                : List.of("PORTS! PORTS must be port numbers, such as 80,443");
    }

    /**
     * @param amount the size of what is {@link #copied}
     */
    public ImportPlan describe(Destination destination, Amount amount) {
        var lines = new ArrayList<String>();
        lines.add(
                "Docker %s on %s has %d running and %d stopped containers, %d images and %d volumes."
                        .formatted(
                                engine.version(),
                                destination.node(),
                                containers(Container::isRunning).count(),
                                containers(each -> each.status().matches("exited|created")).count(),
                                engine.images(),
                                objects.volumes().size()));
        section(
                lines,
                "Copied into an image of %s while the engine runs (%s). The originals stay beneath their mounts:"
                        .formatted(settings.size(), Amount.describe(amount.bytes())),
                copied(engine.stores().stream().map(DockerEngine.Store::path).toList(), paths));
        section(lines, "Replicated as directories:", settings.chosenDirectories());
        section(lines, "Each node uses its own:", described(each -> each.kind() == Kind.NODE, ""));
        section(lines, "Provide these on the other nodes yourself:", needsOfNode());
        section(lines, "Not protected:", leftBehind());
        section(
                lines,
                "The node does more for its containers, which only server.safe would move:",
                host.describe());
        lines.add(
                "The first start of the module compares a copy of the containers with them, and then restarts them. From then on, Docker runs only on the primary.");
        var objections = new ArrayList<>(destination.objections(settings, amount));
        checkEngine(objections);
        checkStores(objections);
        checkContainers(objections);
        return new ImportPlan(lines, objections.stream().distinct().toList());
    }

    private static void section(List<String> lines, String heading, List<String> items) {
        if (!items.isEmpty()) {
            lines.add(heading);
            items.forEach(each -> lines.add("  " + each));
        }
    }

    private Stream<Container> containers(Predicate<Container> fits) {
        return objects.containers().stream().filter(fits);
    }

    private List<String> described(Predicate<Use> fits, String text) {
        return paths.where(fits).stream()
                .map(each -> "%s (%s)%s".formatted(each.path(), each.user(), text))
                .toList();
    }

    private List<String> shared(Mode mode, String text) {
        return described(each -> each.kind() == Kind.SHARED && each.mode() == mode, text);
    }

    private List<String> needsOfNode() {
        var needs =
                new ArrayList<>(
                        described(each -> each.kind() == Kind.NETWORK, ", a network file system"));
        needs.addAll(shared(Mode.READS, ", which cannot be replicated"));
        engine.settingsOfNode().forEach(file -> needs.add(file + ", with settings of the engine"));
        for (Container each : objects.containers()) {
            each.devices()
                    .forEach(path -> needs.add("the device %s (%s)".formatted(path, each.name())));
        }
        engine.parents()
                .forEach((network, parent) ->
                        needs.add("the interface %s (network %s)".formatted(parent, network)));
        for (DockerObjects.Volume each : objects.volumes()) {
            if (!each.driver().equals("local")) {
                needs.add(
                        "the storage of the volume %s, which has the driver %s"
                                .formatted(each.name(), each.driver()));
            } else if (!each.isBind() && !each.type().matches("(tmpfs)?")) {
                needs.add("%s, which the volume %s mounts".formatted(each.device(), each.name()));
            }
        }
        return needs;
    }

    private List<String> leftBehind() {
        var left = new ArrayList<String>();
        left.addAll(
                shared(
                        Mode.WRITES,
                        ": what containers write there. The directory also holds the node's own files or mounts, so mount a subdirectory"));
        left.addAll(
                shared(
                        Mode.COMPOSE,
                        ": the project's other files, such as a build context. Give the project a directory of its own"));
        for (String directory : paths.paths(Kind.DIRECTORY)) {
            if (!CopyList.isBelow(directory, settings.chosenDirectories())) {
                left.add(directory + ", as you have chosen");
            }
        }
        for (Container each : containers(Container::removesItself).toList()) {
            left.add(
                    "the container %s: it was started with --rm, so Docker removes it when the engine stops"
                            .formatted(each.name()));
        }
        if (engine.hasRootless()) {
            left.add("the containers of rootless Docker, which keep running on this node");
        }
        return left;
    }

    private void checkEngine(List<String> objections) {
        if (!engine.swarm().matches("(inactive)?")) {
            objections.add(
                    "this engine is part of a swarm, which knows it by the node's address. Let the swarm move its services, or run: docker swarm leave");
        }
        if (!engine.driver().matches("overlay2|overlayfs|fuse-overlayfs|vfs")) {
            objections.add(
                    "the storage driver %s does not work on the image's ext4. Switch to overlay2, with docker save and docker load"
                            .formatted(engine.driver()));
        }
        if (engine.storageOptions().stream().anyMatch(each -> each.contains("overlay2.size"))) {
            objections.add(
                    "overlay2.size needs XFS, but the image has ext4. Remove it from /etc/docker/daemon.json");
        }
        if (engine.securityOptions().stream().anyMatch(each -> each.contains("name=userns"))) {
            objections.add(
                    "userns-remap takes its ids from each node's /etc/subuid. Protect the whole server with server.safe instead");
        }
        objections.addAll(host.objections(settings.accepted()));
        for (String namespace : engine.otherNamespaces()) {
            objections.add(
                    "containerd also has containers in its namespace %s, which would stop with Docker. Move them to another server"
                            .formatted(namespace));
        }
    }

    /** rsync does not leave a file system, or follow a link. */
    private void checkStores(List<String> objections) {
        for (DockerEngine.Store store : engine.stores()) {
            if (!store.real().equals(store.path())) {
                objections.add(
                        store.path()
                                + " is a link. Name its target in the settings of Docker or containerd instead");
            }
            objections.addAll(store.untrusted());
            if (CopyList.isBelow(settings.directory(), List.of(store.path()))) {
                objections.add(
                        "%s is inside %s. Choose another one with --directory"
                                .formatted(settings.directory(), store.path()));
            }
        }
        String root = engine.stores().getFirst().path();
        if (!root.equals(engine.configuredRoot())) {
            objections.add(
                    "the engine uses %s, but its settings name %s. Set data-root in /etc/docker/daemon.json"
                            .formatted(root, engine.configuredRoot()));
        }
        DockerEngine.Inside inside = engine.insideRoot();
        var obstacles = new ArrayList<>(inside.fstab());
        inside.mounted().stream()
                .filter(each -> each.startsWith(root + "/"))
                .filter(each -> !OWN_MOUNT.matcher(each.substring(root.length() + 1)).matches())
                .forEach(obstacles::add);
        obstacles.addAll(inside.links());
        for (String path : obstacles) {
            if (path.startsWith(root + "/")) {
                objections.add(
                        path
                                + " is a link or another file system, and would not be copied. Move its files into the data-root");
            }
        }
    }

    private void checkContainers(List<String> objections) {
        objections.addAll(
                described(
                        each -> each.kind() == Kind.UNSAFE,
                        " has %, a quote or a control character in its name, or leads through another account's link. Mount a plain path"));
        for (Container each : objects.containers()) {
            for (DockerObjects.Port port : each.ports()) {
                if (each.isRunning() && !moves(port.address())) {
                    objections.add(
                            "the container %s publishes a port on %s, and could not start on another node. Publish it without an address"
                                    .formatted(each.name(), port.address()));
                }
            }
            if (each.removesItself()
                    && each.mounts().stream()
                            .anyMatch(mount -> mount.volume().length() == ANONYMOUS_NAME_LENGTH)) {
                objections.add(
                        "the container %s was started with --rm, so stopping the engine would delete its anonymous volumes. Run it without --rm"
                                .formatted(each.name()));
            }
        }
    }

    private boolean moves(String address) {
        return address.matches("(0\\.0\\.0\\.0|::1?|127\\..*)?")
                || address.equals(settings.virtualIp())
                || engine.bridgeAddresses().contains(address);
    }
}
