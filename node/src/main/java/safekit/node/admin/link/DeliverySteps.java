package safekit.node.admin.link;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import safekit.core.local.LocalMessage.Output;
import safekit.core.local.LocalMessage.Request;
import safekit.node.admin.install.Delivery;

/**
 * Sends a node the {@code delivery} commands by which a module gets a configuration there, and
 * shows the node's output.
 */
final class DeliverySteps {
    private static final int PIECE = 512 << 10;
    private static final int STANDARD_OUTPUT = 1;

    private final Request command;
    private final Consumer<Output> shown;
    private final List<String> common;

    /** The warnings of each node's check. Applying the configuration finds the same ones again. */
    private final Map<String, Set<String>> checked = new HashMap<>();

    /**
     * @param command that is carried out. Its user and environment are passed on, and what the
     *     command logs say of it
     * @param shown gets what the nodes say
     */
    DeliverySteps(Request command, String module, Consumer<Output> shown) {
        this.command = command;
        this.shown = shown;
        String delivery = Long.toHexString(new SecureRandom().nextLong());
        common = new ArrayList<>(List.of("module=" + module, "delivery=" + delivery));
        command.arguments().stream()
                .filter(each -> each.startsWith("text=") || each.startsWith("pid="))
                .forEach(common::add);
    }

    /** One node and the connection to it. */
    record To(String node, NodeSession session) {}

    private Request request(String verb, Map<String, String> options) {
        var words = new ArrayList<>(List.of(verb));
        words.addAll(common);
        options.forEach((name, value) -> words.add(name + "=" + value));
        return new Request(command.user(), command.directory(), command.environment(), words);
    }

    /**
     * Runs one command on the node. Returns false when the node refuses, or its answer does not
     * come. Its reason is shown.
     */
    boolean tell(To to, String verb, Map<String, String> options) {
        Consumer<Output> named = NodeSession.named(to.node(), shown);
        Set<String> warnings = checked.computeIfAbsent(to.node(), _ -> new HashSet<>());
        return tell(
                to,
                verb,
                options,
                output -> {
                    boolean warning = output.stream() != STANDARD_OUTPUT;
                    if (warning && verb.equals("delivery check")) {
                        warnings.add(output.text());
                    } else if (warning && warnings.contains(output.text())) {
                        return;
                    }
                    named.accept(output);
                });
    }

    private boolean tell(To to, String verb, Map<String, String> options, Consumer<Output> sink) {
        try {
            return to.session().ask(request(verb, options), sink) == 0;
        } catch (IOException e) {
            shown.accept(Output.of(2, "%s: %s%n".formatted(to.node(), e.getMessage())));
            return false;
        }
    }

    /**
     * Reserves the module on the node for this delivery.
     *
     * @param options {@code giver}, the node that gives the configuration, empty when it is the
     *     same; and {@code missed} when the node gets it for itself
     * @return the greatest number of an edition that the node knows; -1 when it refuses
     */
    long begin(To to, Map<String, String> options) {
        var number = new StringBuilder();
        Consumer<Output> named = NodeSession.named(to.node(), shown);
        boolean begun =
                tell(
                        to,
                        "delivery begin",
                        options,
                        output -> {
                            if (output.stream() == STANDARD_OUTPUT) {
                                number.append(output.text());
                            } else {
                                named.accept(output);
                            }
                        });
        String said = number.toString().strip(); // A node of an older version says nothing.
        return !begun ? -1 : said.matches("[0-9]{1,18}") ? Long.parseLong(said) : 0;
    }

    /** Sends the packed configuration to the node in pieces; false when that fails. */
    boolean bring(To to, Delivery.Content content) {
        try (InputStream archive = Files.newInputStream(content.archive())) {
            var options = new LinkedHashMap<String, String>(Map.of("first", "on"));
            byte[] piece = archive.readNBytes(PIECE);
            do { // An empty file is refused there, because it is no archive.
                options.put("data", Base64.getEncoder().encodeToString(piece));
                if (!tell(to, "delivery part", options)) {
                    return false;
                }
                options.remove("first");
                piece = archive.readNBytes(PIECE);
            } while (piece.length > 0);
            return true;
        } catch (IOException e) {
            shown.accept(Output.of(2, "%s: %s%n".formatted(content.archive(), e.getMessage())));
            return false;
        }
    }

    /** Makes the node go back to its former configuration. The command log says so. */
    boolean undo(To to) {
        String text = ClusterJoin.options(command).getOrDefault("text", "-E");
        return tell(to, "delivery undo", Map.of("text", text + ", taken back", "rollback", "on"));
    }

    /**
     * The options of {@code delivery check}, by which a node checks the configuration that it got.
     */
    static Map<String, String> offer(
            long edition, String giver, List<String> nodes, Delivery.Content content) {
        var options = new LinkedHashMap<String, String>();
        options.put("edition", Long.toString(edition));
        options.put("giver", giver);
        options.put("nodes", String.join(",", nodes));
        options.put("id", Integer.toString(content.id()));
        if (!content.key().isEmpty()) {
            options.put("key", content.key());
        }
        return options;
    }
}
