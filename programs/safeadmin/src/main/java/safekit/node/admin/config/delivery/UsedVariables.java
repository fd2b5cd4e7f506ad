package safekit.node.admin.config.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import safekit.node.admin.config.local.Configuration;
import safekit.node.home.ModuleHome;

/**
 * The variables of an administrator's environment that a userconfig.xml uses as {@code %NAME%}. A
 * node that applies the file later needs them, or the same file would mean something else there.
 */
public record UsedVariables(Map<String, String> values) {
    public UsedVariables {
        values = Map.copyOf(values);
    }

    /** Picks the variables that the edited or the active configuration of the module names. */
    static UsedVariables usedBy(ModuleHome module, Map<String, String> environment)
            throws IOException {
        var used = new TreeMap<String, String>();
        for (Path tree : List.of(module.current(), module.active())) {
            String text = Configuration.xmlText(tree.resolve("conf/userconfig.xml"));
            environment.forEach((name, value) -> {
                if (text != null && text.contains("%" + name + "%")) {
                    used.put(name, value);
                }
            });
        }
        return new UsedVariables(used);
    }

    /** One line, written like the query of a URL. */
    public String print() {
        return new TreeMap<>(values)
                .entrySet().stream()
                        .map(each -> encoded(each.getKey()) + "=" + encoded(each.getValue()))
                        .collect(Collectors.joining("&"));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    /** Reads the line of {@link #print}. */
    public static UsedVariables parse(String line) {
        var values = new TreeMap<String, String>();
        for (String pair : line.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) {
                values.put(URLDecoder.decode(parts[0], UTF_8), URLDecoder.decode(parts[1], UTF_8));
            }
        }
        return new UsedVariables(values);
    }
}
