package safekit.node.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Answers {@code /safekit/mosaic.html}, the test page of a farm. Each of its many frames fetches
 * {@code /safekit/mosaic-tile} through the virtual IP address, and shows the name and colour of the
 * node that answered. Thread-safe.
 */
record Mosaic(Path file, ModuleStateProvider states, HealthProbe probe) implements Page {
    static final String ROOT = "/safekit/";
    private static final String MODULE = "module=";

    /** The hues go from green to violet, because red and yellow would look like a failure. */
    private static final int GREEN = 100;

    private static final int HUES = 190;

    /** The golden ratio keeps the colors of neighboring nodes far apart. */
    private static final double HUE_STEP = HUES * 0.618;

    @Override
    public Response respond(String path, String query) throws IOException {
        return switch (path) {
            case ROOT + "mosaic.html" -> Response.html(Files.readString(file));
            case ROOT + "mosaic-tile" -> Response.html(tile(module(query)));
            default -> Response.plain(NOT_FOUND, "NOT FOUND");
        };
    }

    private static String module(String query) {
        for (String part : query.split("&", -1)) {
            if (part.startsWith(MODULE)) {
                return part.substring(MODULE.length());
            }
        }
        return "";
    }

    /** The content of a frame. It echoes nothing from the request, to prevent script injection. */
    private String tile(String module) throws IOException {
        String state = probe.ready(module) ? "" : "<br><small>module not ready</small>";
        return """
        <!doctype html><title>%1$s</title>
        <body style="margin:0;display:grid;place-items:center;height:100vh;\
        font:bold 1rem sans-serif;text-align:center;background:hsl(%2$d 70%% 75%%)">
        <div>%1$s%3$s</div></body>
        """
                .formatted(
                        states.node(),
                        GREEN + Math.round(states.nodeIndex() * HUE_STEP) % HUES,
                        state);
    }
}
