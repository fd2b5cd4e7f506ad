package safekit.core.imports;

import java.util.List;
import java.util.Map;

/** The containers and volumes of a Docker engine. */
public record DockerObjects(List<Container> containers, List<Volume> volumes) {
    /**
     * @param status such as running or exited
     * @param isRunning also while it is paused or restarting
     * @param removesItself whether it was started with {@code --rm}
     * @param devices their paths on the node
     */
    public record Container(
            String name,
            String status,
            boolean isRunning,
            boolean removesItself,
            List<Mount> mounts,
            Map<String, String> labels,
            List<String> devices,
            List<Port> ports) {}

    /**
     * @param volume its name; empty for another type of mount
     */
    public record Mount(boolean isBind, String volume, String source, boolean isWritable) {}

    /**
     * A published port.
     *
     * @param address empty for all of the node's addresses
     * @param number empty or a range if Docker chooses it
     */
    public record Port(String address, String number, boolean isTcp) {}

    /** A volume, with the options o, type and device of its driver. */
    public record Volume(String name, String driver, String options, String type, String device) {
        boolean isBind() {
            return options.contains("bind");
        }
    }

    /** The TCP ports that running containers publish on all addresses. */
    public List<Integer> publishedPorts() {
        return containers.stream()
                .filter(Container::isRunning)
                .flatMap(each -> each.ports().stream())
                .filter(each -> each.isTcp() && each.address().matches("(0\\.0\\.0\\.0|::)?"))
                .filter(each -> each.number().matches("[1-9]\\d{0,4}"))
                .map(each -> Integer.valueOf(each.number()))
                .distinct()
                .sorted()
                .toList();
    }
}
