package safekit.node.order;

import java.util.List;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.protocol.local.LocalMessage.Request;

/**
 * A command for the running process of a module, as words: {@code order COMMAND FULLSYNC COUNTED
 * AUTHOR NOSYNC}. A process outlives an update of safeadmin, so the places of the words stay.
 */
public final class ModuleCommandCodec {
    /** The first word of the request. */
    public static final String VERB = "order";

    private static final String YES = "1";
    private static final String NO = "0";

    /** The verb, command, fullsync, counted and author. The last word is optional. */
    private static final int FEWEST = 5;

    private ModuleCommandCodec() {}

    /** The request that carries this command. */
    public static Request request(ModuleCommand order) {
        return Request.of(
                "safeadmin",
                VERB,
                order.command().name(),
                order.fullsync() ? YES : NO,
                order.counted() ? YES : NO,
                order.author(),
                order.nosync() ? YES : NO);
    }

    /** Reads the words of a request; throws IllegalArgumentException in plain words. */
    public static ModuleCommand read(List<String> words) {
        if (words.size() < FEWEST) {
            throw new IllegalArgumentException("the command " + words + " needs more arguments");
        }
        var order =
                new ModuleCommand(
                        Command.valueOf(words.get(1)),
                        words.get(2).equals(YES),
                        words.get(4),
                        words.get(3).equals(YES),
                        "");
        boolean nosync = words.size() > FEWEST && words.get(FEWEST).equals(YES);
        return nosync ? order.withoutSync() : order;
    }
}
