package safekit.core.imports;

import java.util.List;
import java.util.Map;

/**
 * What the plan must know of a Docker engine, apart from its containers and volumes.
 *
 * @param swarm its state in a swarm
 * @param storageOptions those in daemon.json
 * @param configuredRoot the data-root that its settings name
 * @param settingsOfNode the files with its settings that are not copied
 * @param parents the parent interfaces of its networks, by the names of those
 * @param bridgeAddresses the addresses of its own bridges, which move with it
 * @param otherNamespaces containerd's namespaces with containers that are not Docker's
 */
public record DockerEngine(
        String version,
        String swarm,
        String driver,
        List<String> securityOptions,
        List<String> storageOptions,
        long images,
        String configuredRoot,
        List<Store> stores,
        Inside insideRoot,
        List<String> settingsOfNode,
        Map<String, String> parents,
        List<String> bridgeAddresses,
        List<String> otherNamespaces,
        boolean hasRootless) {
    /**
     * A directory that goes into the image. The first one is the data-root.
     *
     * @param untrusted how other accounts than root can change it
     */
    public record Store(String path, String real, List<String> untrusted) {}

    /**
     * What can keep files of the data-root from being copied.
     *
     * @param links those directly in the data-root, and in the first two levels of its volumes
     * @param fstab all mount points in /etc/fstab
     * @param mounted all mount points
     */
    public record Inside(List<String> links, List<String> fstab, List<String> mounted) {}
}
