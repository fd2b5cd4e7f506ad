package safekit.node.admin.drill.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.core.diagnostics.message.ErrorLines;
import safekit.node.home.ModuleHome;
import safekit.node.script.ApplicationLog;
import safekit.node.script.Userlogs;

/** Collects what the scripts, the application and the probes print in the sandbox. Thread-safe. */
final class SandboxLogs {
    private static final int LINES_PER_LOG = 30;
    private static final int MAX_LINES = 200;
    private static final int MAX_LINE_LENGTH = 300;

    private final Userlogs userlogs;
    private final ApplicationLog application;
    private final Map<String, String> probes = new ConcurrentSkipListMap<>();
    private final ApplicationLog.Mark start;

    /** Deletes the sandbox's view of the real module's userlogs. */
    SandboxLogs(ModuleHome module, Map<String, String> environment) throws IOException {
        userlogs = new Userlogs(module);
        application = new ApplicationLog(module, environment);
        start = application.mark();
        for (Path earlier : userlogs.list()) {
            Files.deleteIfExists(earlier);
        }
    }

    void addProbe(String probe, String output) {
        probes.put(probe, output);
    }

    String outputOf(String script) throws IOException {
        var output = new StringBuilder();
        for (Path file : userlogs.list()) {
            if (file.toString().endsWith(script + ".ulog")) {
                output.append(read(file));
            }
        }
        return output.toString();
    }

    /**
     * The errors in the application's logs and in this output, as one line that every role may see.
     */
    String quote(String output) {
        String logged = application.errorsSince(start);
        String masked = application.masked(output);
        String errors = ErrorLines.quote(masked);
        String printed = errors.isEmpty() ? Sandbox.lastLines(masked) : errors;
        return Stream.of(logged, printed)
                .flatMap(each -> Stream.of(each.split(" / ", -1)))
                .filter(each -> !each.isEmpty())
                .distinct()
                .collect(Collectors.joining(" / "));
    }

    /** The end of each log, below its name. */
    List<String> lines() throws IOException {
        var logs = new LinkedHashMap<String, String>();
        probes.forEach((probe, output) -> logs.put("probe: " + probe, output));
        application
                .read(start, LINES_PER_LOG)
                .forEach(log -> logs.put(log.source(), String.join("\n", log.lines())));
        logs.put("safekit commands", SandboxCalls.OWN.commands());
        for (Path file : userlogs.list()) {
            logs.put(String.valueOf(file.getFileName()), read(file));
        }
        // Every log gets its share, including one line for its name.
        int each =
                Math.clamp(
                        MAX_LINES
                                        / Math.max(
                                                1,
                                                logs.values().stream()
                                                        .filter(text -> !text.isBlank())
                                                        .count())
                                - 1,
                        1,
                        LINES_PER_LOG);
        var lines = new ArrayList<String>();
        logs.forEach((name, text) -> {
            List<String> all = application.masked(text).strip().lines().toList();
            if (!all.isEmpty()) {
                lines.add("==> " + name + " <==");
                lines.addAll(all.subList(Math.max(0, all.size() - each), all.size()));
            }
        });
        return lines.stream()
                .limit(MAX_LINES)
                .map(line ->
                        ErrorLines.printable(
                                line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH))))
                .toList();
    }

    /** Without the header line. */
    private static String read(Path userlog) throws IOException {
        String text = new String(Files.readAllBytes(userlog), StandardCharsets.UTF_8);
        return text.substring(text.indexOf('\n') + 1);
    }
}
