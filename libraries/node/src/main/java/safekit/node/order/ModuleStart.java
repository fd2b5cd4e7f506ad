package safekit.node.order;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.node.home.Home;
import safekit.node.home.ModuleHome;

/**
 * The arguments of a module process, as safeadmin gives them.
 *
 * @param moduleId number of the module; its ports follow from it
 * @param nodeName name of this node in the cluster; when it is empty, the addresses of this machine
 *     tell it
 * @param incarnation of this process: greater than all before on this node
 * @param receiver whether the last process died as PRIM while its peer could take over
 * @param reservedNanos for so long safeadmin has promised the peer that this node decides nothing
 * @param failover whether automatic failover is on
 * @param order the command that starts the module
 */
public record ModuleStart(
        ModuleHome module,
        int moduleId,
        String nodeName,
        long incarnation,
        boolean receiver,
        long reservedNanos,
        boolean failover,
        ModuleCommand order) {

    /** The command line, as {@link #of} reads it. */
    public List<String> words() {
        return List.of(
                module.home().safe().toString(),
                module.home().var().toString(),
                module.name(),
                "incarnation=" + incarnation,
                "receiver=" + (receiver ? 1 : 0),
                "reserved=" + reservedNanos,
                "failover=" + (failover ? "on" : "off"),
                "command=" + order.command(),
                "fullsync=" + (order.fullsync() ? 1 : 0),
                "author=" + order.author(),
                "counted=" + (order.counted() ? 1 : 0),
                "since=" + order.since(),
                "discard=" + (order.discard() ? 1 : 0),
                "atonce=" + (order.atOnce() ? 1 : 0),
                "id=" + moduleId,
                "node=" + nodeName);
    }

    /**
     * Reads {@code SAFE SAFEVAR AM name=value...}.
     *
     * @throws IllegalArgumentException with the reason when they are wrong
     */
    public static ModuleStart of(List<String> words) {
        if (words.size() < 3) {
            throw new IllegalArgumentException("expected: SAFE SAFEVAR MODULE name=value...");
        }
        Map<String, String> named = named(words.subList(3, words.size()));
        var home = new Home(Path.of(words.get(0)), Path.of(words.get(1)));
        var order =
                new ModuleCommand(
                                Command.valueOf(named.getOrDefault("command", "start")),
                                on(named.getOrDefault("fullsync", "0")),
                                named.getOrDefault("author", ModuleCommand.AUTOMATIC.author()),
                                on(named.getOrDefault("counted", "0")),
                                "")
                        .withSince(number(named, "since", 0))
                        .withDiscard(on(named.getOrDefault("discard", "0")))
                        .withAtOnce(on(named.getOrDefault("atonce", "0")));
        return new ModuleStart(
                home.module(words.get(2)),
                (int) number(named, "id", 1),
                named.getOrDefault("node", ""),
                number(named, "incarnation", 0),
                on(named.getOrDefault("receiver", "0")),
                number(named, "reserved", 0),
                on(named.getOrDefault("failover", "on")),
                order);
    }

    private static Map<String, String> named(List<String> words) {
        var named = new TreeMap<String, String>();
        for (String word : words) {
            int equal = word.indexOf('=');
            if (equal <= 0) {
                throw new IllegalArgumentException("expected name=value, found: " + word);
            }
            named.put(word.substring(0, equal), word.substring(equal + 1));
        }
        return named;
    }

    private static long number(Map<String, String> named, String name, long otherwise) {
        String text = named.getOrDefault(name, Long.toString(otherwise));
        if (!text.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException(name + " is a number, found: " + text);
        }
        return Long.parseLong(text);
    }

    private static boolean on(String text) {
        return text.equals("on") || text.equals("1");
    }
}
