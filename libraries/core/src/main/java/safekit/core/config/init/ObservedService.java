package safekit.core.config.init;

import java.util.List;

/**
 * What systemd and the kernel report about a service on this node.
 *
 * @param name without the suffix .service
 * @param paths those that exist, with symbolic links resolved
 * @param listeners its TCP sockets; the address {@code *} stands for all of IPv4 and IPv6
 */
public record ObservedService(
        String name,
        boolean running,
        String user,
        boolean dynamicUser,
        List<UsedPath> paths,
        List<TcpPort> listeners) {

    /** Why a path may belong to the service, the strongest evidence first. */
    public enum Evidence {
        STATE_DIRECTORY,
        OPEN_FOR_WRITING,
        /** A directory above a file that is open for writing. */
        ABOVE_OPEN_FILE,
        READ_WRITE_PATH,
        CONFIGURATION_DIRECTORY,
        /** In its command line, or as its working directory or environment file. */
        MENTIONED,
        /** Such as /var/lib/NAME. */
        SAME_NAME;

        boolean isOfWriting() {
            return compareTo(READ_WRITE_PATH) <= 0;
        }
    }

    /** A file or directory that the service may use. */
    public record UsedPath(String path, Evidence evidence, boolean isDirectory, String owner) {}

    /** The names that its files may have: also grafana for grafana-server. */
    public static List<String> fileNames(String service) {
        return List.of(service, service.replaceFirst("(?<=.)-(server|daemon)$", ""));
    }

    /** Whether it has no port and no data file open, as when other processes do its work. */
    public boolean hasNothingOpen() {
        return listeners.isEmpty()
                && paths.stream().noneMatch(each -> each.evidence() == Evidence.OPEN_FOR_WRITING);
    }

    /** For a service whose template names its directories, and may check it without a port. */
    public ObservedService describedBy(ServiceDescription template) {
        return new ObservedService(
                name,
                running,
                user,
                dynamicUser,
                paths.stream().filter(each -> each.evidence() != Evidence.SAME_NAME).toList(),
                template.hasCheck() ? List.of() : listeners);
    }
}
