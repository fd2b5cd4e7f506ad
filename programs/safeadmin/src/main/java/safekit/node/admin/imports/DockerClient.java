package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.imports.DockerObjects;
import safekit.core.imports.ServerUnits;
import safekit.linux.process.Program;
import safekit.node.admin.platform.operation.Json;

/** Asks this node's Docker engine, through the JSON output of its command. */
final class DockerClient {
    private static final Pattern CONTAINERD_ROOT = Pattern.compile("root = [\"'](.*)[\"']");

    /** Without the variables, which can be long and secret. */
    private static final String CONTAINER =
            "{\"Name\":{{json .Name}},\"Status\":{{json .State.Status}},\"Running\":{{json .State.Running}},"
                    + "\"Mounts\":{{json .Mounts}},\"Labels\":{{json .Config.Labels}},\"HostConfig\":{{json .HostConfig}}}";

    /** A value in a JSON document, in which anything may be missing. */
    record Value(@Nullable Object content) {
        static Value parse(String json) throws IOException {
            return new Value(json.isBlank() ? null : Json.readObject(json.strip()));
        }

        Value get(String member) {
            return new Value(content instanceof Map<?, ?> map ? map.get(member) : null);
        }

        String text(String member) {
            return get(member).text();
        }

        String text() {
            return Objects.toString(content, "");
        }

        boolean is(String member) {
            return text(member).equals("true");
        }

        Stream<Value> items(String member) {
            return get(member).content instanceof List<?> list
                    ? list.stream().map(Value::new)
                    : Stream.of();
        }

        List<String> names() {
            return content instanceof Map<?, ?> map
                    ? map.keySet().stream().map(Object::toString).toList()
                    : List.of();
        }
    }

    private DockerClient() {}

    /** Fails unless the engine answers. */
    static Value info() throws IOException, CommandFailed {
        Program.Result result = NodeTools.run("docker", "info", "--format", "{{json .}}");
        Value info = Value.parse(result.succeeded() ? result.output() : "");
        if (!info.text("DockerRootDir").startsWith("/")) {
            throw new CommandFailed(
                            Code.UNREACHABLE,
                            "the Docker engine of %s does not answer on /run/docker.sock"
                                    .formatted(NodeTools.hostName()))
                    .advise("run there: %s", "systemctl start docker");
        }
        return info;
    }

    /** Without the unit containerd.service, dockerd runs its own containerd in its data-root. */
    static List<String> units() throws IOException {
        List<String> lines =
                NodeTools.lines(
                        "systemctl",
                        "show",
                        "--property=Id,LoadState",
                        "docker.socket",
                        "docker.service",
                        "containerd.service");
        return ServerUnits.Properties.parse(lines).stream()
                .filter(ServerUnits.Properties::isLoaded)
                .map(each -> each.get("Id"))
                .toList();
    }

    static boolean hasOwnContainerd() throws IOException {
        return units().contains("containerd.service");
    }

    /** The directories that go into the image, beginning with the data-root. */
    static List<String> stores(Value info) throws IOException {
        var others = new ArrayList<String>();
        if (hasOwnContainerd()) {
            NodeTools.lines("containerd", "config", "dump").stream()
                    .map(CONTAINERD_ROOT::matcher)
                    .filter(Matcher::matches)
                    .forEach(found -> others.add(found.group(1)));
        }
        others.addAll(List.of("/etc/docker", "/etc/containerd"));
        others.removeIf(each -> !each.startsWith("/") || !Files.isDirectory(Path.of(each)));
        others.addFirst(info.text("DockerRootDir"));
        return others;
    }

    static DockerObjects objects() throws IOException {
        return new DockerObjects(
                inspect("container", CONTAINER, "docker", "ps", "--all", "--quiet").stream()
                        .map(DockerClient::container)
                        .toList(),
                inspect("volume", "{{json .}}", "docker", "volume", "ls", "--quiet").stream()
                        .map(DockerClient::volume)
                        .toList());
    }

    /** The parent interfaces of the networks that have one, by the names of those. */
    static Map<String, String> parents() throws IOException {
        var parents = new TreeMap<String, String>();
        for (Value each : inspect("network", "{{json .}}", "docker", "network", "ls", "--quiet")) {
            parents.put(each.text("Name"), each.get("Options").text("parent"));
        }
        parents.values().removeIf(String::isEmpty);
        return parents;
    }

    private static List<Value> inspect(String type, String format, String... listing)
            throws IOException {
        List<String> names = NodeTools.lines(listing);
        if (names.isEmpty()) {
            return List.of();
        }
        var command = new ArrayList<>(List.of("docker", type, "inspect", "--format", format));
        command.addAll(names);
        Program.Result result = NodeTools.run(command.toArray(String[]::new));
        // An object may be removed between the two commands.
        if (!result.succeeded()
                && (result.killed() || !result.errors().matches("(?is).*(no such|not found).*"))) {
            throw NodeTools.failure("docker " + type + " inspect", result);
        }
        var values = new ArrayList<Value>();
        for (String line : result.output().lines().filter(each -> !each.isBlank()).toList()) {
            values.add(Value.parse(line));
        }
        return values;
    }

    static DockerObjects.Container container(Value json) {
        Value host = json.get("HostConfig");
        var labels = new TreeMap<String, String>();
        json.get("Labels").names().forEach(name -> labels.put(name, json.get("Labels").text(name)));
        var ports = new ArrayList<DockerObjects.Port>();
        for (String port : host.get("PortBindings").names()) {
            for (Value to : host.get("PortBindings").items(port).toList()) {
                ports.add(
                        new DockerObjects.Port(
                                to.text("HostIp"), to.text("HostPort"), port.endsWith("/tcp")));
            }
        }
        return new DockerObjects.Container(
                json.text("Name").replaceFirst("^/", ""),
                json.text("Status"),
                json.is("Running"),
                host.is("AutoRemove"),
                json.items("Mounts").map(DockerClient::mount).toList(),
                labels,
                host.items("Devices").map(each -> each.text("PathOnHost")).toList(),
                ports);
    }

    private static DockerObjects.Mount mount(Value json) {
        return new DockerObjects.Mount(
                json.text("Type").equals("bind"),
                json.text("Name"),
                json.text("Source"),
                json.is("RW"));
    }

    static DockerObjects.Volume volume(Value json) {
        Value options = json.get("Options");
        return new DockerObjects.Volume(
                json.text("Name"),
                json.text("Driver"),
                options.text("o"),
                options.text("type"),
                options.text("device"));
    }
}
