package safekit.core.imports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import safekit.core.config.IpAddress;

/** The variables of server.safe and docker.safe, from the answers so far or from the module. */
public record ImportSettings(Map<String, String> variables) {
    public ImportSettings {
        variables = Map.copyOf(variables);
    }

    /** Empty if it has no value. */
    public String get(String name) {
        return variables.getOrDefault(name, "");
    }

    public String module() {
        return get("SAFEMODULE");
    }

    /** The replicated directory that holds the image. */
    public String directory() {
        return get("DIRECTORY");
    }

    public String size() {
        return get("SIZE");
    }

    public String virtualIp() {
        return get("VIRTUAL_IP");
    }

    /** The login of a source on another machine. */
    public String from() {
        return get("FROM");
    }

    public boolean isRemote() {
        return !from().isEmpty();
    }

    /** The new addresses of a node whose server keeps the old ones. */
    public List<IpAddress> nodeAddresses() {
        return words("NODE_IP").stream().map(IpAddress::parse).filter(Objects::nonNull).toList();
    }

    public boolean isPrivileged() {
        return !get("PRIVILEGED").equals("no");
    }

    /** The keys of the differences that the administrator has accepted. */
    public List<String> accepted() {
        return words("ACCEPT");
    }

    List<String> words(String name) {
        return Stream.of(get(name).split("[,\\s]+", -1)).filter(each -> !each.isEmpty()).toList();
    }

    public ImportSettings with(String name, String value) {
        var changed = new HashMap<>(variables);
        changed.put(name, value);
        return new ImportSettings(changed);
    }

    /** The directories that the administrator has excluded, as they were typed. */
    List<String> excluded() {
        return Stream.of(get("EXCLUDE").split(",", -1)).filter(each -> !each.isBlank()).toList();
    }

    /** The directories of bind mounts that the administrator has agreed to replicate. */
    List<String> chosenDirectories() {
        return variables.entrySet().stream()
                .filter(each -> each.getKey().matches("DIRECTORY_\\d+"))
                .map(Map.Entry::getValue)
                .filter(each -> !each.isEmpty())
                .sorted()
                .toList();
    }
}
