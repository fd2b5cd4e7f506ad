package safekit.core.config.module.application;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * How a module's application relates to its node. Features ask one of the questions, and do not
 * test the type. docs/manual/templates.md describes the variables and scripts.
 */
public sealed interface ApplicationKind {
    /** An application that is installed on each node, and of which only the data is replicated. */
    record Native() implements ApplicationKind {}

    /**
     * A whole server or container engine, whose image also has its programs and accounts.
     *
     * @param root empty without an image
     * @param liveValues those of its variables that need no restart
     */
    record SelfContained(Optional<String> root, List<String> checkedPorts, List<String> liveValues)
            implements ApplicationKind {
        private static final List<String> LIVE = List.of(User.PORTS, User.MEMORY, "CPUS", "ACCEPT");
    }

    /** An optional script of the module. */
    enum Hook {
        APPLICATION_LOG,
        IMPORT,
        REPORT,
        SHELL;

        public String script() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * @param variables those of {@code <user>}, or the scripts' environment
     * @param images the replicated directories that hold an image
     */
    static ApplicationKind of(Map<String, String> variables, List<String> images) {
        if (!words(variables, "SELF_CONTAINED").equals(List.of("yes"))) {
            return new Native();
        }
        return new SelfContained(
                images.stream().findFirst().map(image -> image + "/root"),
                words(variables, User.PORTS),
                SelfContained.LIVE.stream().map(name -> variables.getOrDefault(name, "")).toList());
    }

    private static List<String> words(Map<String, String> variables, String name) {
        return ScriptReader.words(variables.getOrDefault(name, ""));
    }

    /** Whether the nodes need the same accounts, packages and files to run it. */
    default boolean comparesNodes() {
        return this instanceof Native;
    }

    /** Whether an upgrade of the node's packages can replace its programs. */
    default boolean runsNodePrograms() {
        return this instanceof Native;
    }

    /** Whether it could open data of the node in place of the replicated data. */
    default boolean seesNodeData() {
        return this instanceof Native;
    }

    /** Whether its clients pass through the input rules of the node's firewall. */
    default boolean usesNodeFirewall() {
        return this instanceof Native;
    }

    /** Whether it runs in containers, which also mount file systems inside its image. */
    default boolean runsContainers() {
        return this instanceof SelfContained;
    }

    /** Whether SafeKit runs this script. Otherwise a file of that name is the module's own. */
    default boolean calls(Hook hook) {
        return this instanceof SelfContained;
    }

    /** Whether its checker applies a new value of this variable, without a restart. */
    default boolean follows(String variable) {
        return this instanceof SelfContained && SelfContained.LIVE.contains(variable);
    }

    /** The values that it {@link #follows}. */
    default List<String> liveValues() {
        return List.of();
    }

    default List<String> checkedPorts() {
        return List.of();
    }

    /** The directory that has its files under their usual paths; empty if that is the node's. */
    default Optional<String> root() {
        return Optional.empty();
    }

    /** Where the node has the file that the application knows by this absolute path. */
    default String storedPath(String path) {
        return root().orElse("") + path;
    }
}
