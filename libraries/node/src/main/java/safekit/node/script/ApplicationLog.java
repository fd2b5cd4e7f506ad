package safekit.node.script;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.api.monitoring.ApplicationLogs.Log;
import safekit.core.config.module.application.ApplicationKind;
import safekit.core.config.module.application.ApplicationKind.Hook;
import safekit.core.config.module.application.User;
import safekit.core.diagnostics.message.ErrorLines;
import safekit.core.diagnostics.message.JournalLines;
import safekit.core.diagnostics.support.Redactor;
import safekit.linux.process.Program;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.Systemctl;
import safekit.node.errd.SystemdUnit;
import safekit.node.home.ModuleHome;

/**
 * Reads the logs of a module's application: the output of its script application_log, the journal
 * of its services, the files *.log in SAFEUSERVAR, and those in the variable APPLICATION_LOG.
 *
 * <p>Child processes with a timeout read the files, because a log may be on a hanging disk, or on
 * the FUSE mount that this very process serves.
 *
 * @param environment that of the module's scripts
 * @param runsScript false for the logs of a single service
 */
public record ApplicationLog(ModuleHome home, Map<String, String> environment, boolean runsScript) {
    /** The name of the script, and the source of its log. */
    public static final String SCRIPT = Hook.APPLICATION_LOG.script();

    private static final int MAX_LINE_LENGTH = 4000;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SCRIPT_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 256 << 10;
    private static final int MAX_JOURNAL_LINES = 2000;
    private static final int FILES_PER_PATTERN = 3;
    private static final String OWN_LOGS = "*.log";

    /** Enters the directory first, so that nobody can replace it with a link after the check. */
    private static final String READ_FILE =
            """
            cd -P "${1%/*}/" || exit
            if [ "${PWD%/}" != "${1%/*}" ]; then
                echo "its path contains a symbolic link: put the real path into APPLICATION_LOG" >&2
                exit 1
            fi
            exec dd if="${1##*/}" iflag=nofollow,skip_bytes skip="$2" bs="$3" count=1 status=none
            """;

    /** The end of all logs at one moment. */
    public record Mark(Instant time, Map<String, Long> sizes) {}

    private record LogFile(String path, long size, double modified) {}

    /** The files that were found, and the patterns that could not be searched. */
    private record Listing(List<LogFile> files, List<Log> failures) {}

    private interface Reader {
        String read() throws IOException;
    }

    public ApplicationLog(ModuleHome home, Map<String, String> environment) {
        this(home, environment, true);
    }

    /** Whether the script {@link #SCRIPT} provides one of the logs. */
    public boolean hasScript() {
        return runsScript && Scripts.find(home.userBin(), kind(), Hook.APPLICATION_LOG) != null;
    }

    private ApplicationKind kind() {
        return ApplicationKind.of(environment, List.of());
    }

    public Mark mark() {
        Instant now = Instant.now();
        var sizes = new HashMap<String, Long>();
        list(services()).files().forEach(file -> sizes.put(file.path(), file.size()));
        return new Mark(now, sizes);
    }

    /** The errors that the readable logs have gained, as one line; empty if there are none. */
    public String errorsSince(Mark mark) {
        var lines = new ArrayList<String>();
        Map<String, String> failed = failedServices();
        // What the other services have logged meanwhile explains nothing.
        read(mark, Integer.MAX_VALUE, failed.isEmpty() ? services() : List.copyOf(failed.keySet()))
                .forEach(log -> lines.addAll(log.lines()));
        lines.replaceAll(ErrorLines::withoutRequest);
        lines.removeIf(ErrorLines::concernsClient);
        return Stream.concat(
                        Stream.of(ErrorLines.quote(String.join("\n", lines))),
                        failed.values().stream())
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining(" / "));
    }

    private List<String> services() {
        return Systemctl.SYSTEM.isBooted() ? ScriptServices.units(environment) : List.of();
    }

    /** The services whose last run has failed, each with its exit status. */
    private Map<String, String> failedServices() {
        var failed = new LinkedHashMap<String, String>();
        for (String name : services()) {
            try {
                ResolvedService.of(Systemctl.SYSTEM, name).requiredUnits().stream()
                        .filter(SystemdUnit::hasFailed)
                        .forEach(unit ->
                                failed.put(name, unit.id() + " failed (" + unit.failure() + ")"));
            } catch (IOException e) {
                failed.put(name, name + ": " + e.getMessage());
            }
        }
        return failed;
    }

    /** The logs of one of the module's services. */
    public ApplicationLog of(String service) {
        if (services().size() < 2) {
            return this;
        }
        var own = new HashMap<>(environment);
        own.putAll(Map.of(User.SERVICES, service, User.REPLACES, "", "APPLICATION_LOG", ""));
        return new ApplicationLog(home, own, false);
    }

    /** The last lines of each log. */
    public List<Log> tail(int lines) {
        return read(new Mark(Instant.EPOCH, Map.of()), lines);
    }

    /** Masks the secrets among the scripts' variables, and whatever looks like a password. */
    public String masked(String output) {
        var secrets = new ArrayList<String>();
        environment.forEach(
                (name, value) -> secrets.addAll(Redactor.secretsIn(name + "=" + value)));
        return new Redactor(secrets).mask(output);
    }

    /** The last lines that each log has gained. */
    public List<Log> read(Mark since, int lines) {
        return read(since, lines, services());
    }

    private List<Log> read(Mark since, int lines, List<String> services) {
        Listing listing = list(services);
        var logs = new ArrayList<>(listing.failures());
        for (String service : services) {
            logs.add(
                    read(
                            "journal: " + service,
                            lines,
                            () -> journal(service, since.time(), lines)));
        }
        if (hasScript()) {
            logs.add(read(SCRIPT, lines, () -> fromScript(since.time(), lines)));
        }
        for (LogFile file : listing.files()) {
            long offset = since.sizes().getOrDefault(file.path(), 0L);
            logs.add(read(file.path(), lines, () -> contents(file, offset)));
        }
        return logs;
    }

    private Log read(String source, int count, Reader reader) {
        try {
            List<String> lines = masked(reader.read()).lines().map(ErrorLines::printable).toList();
            return new Log(
                    source, lines.stream().skip(Math.max(0, lines.size() - count)).toList(), null);
        } catch (IOException e) {
            return new Log(source, List.of(), e.getMessage());
        }
    }

    private String fromScript(Instant since, int count) throws IOException {
        List<String> lines =
                QueryScript.run(
                                home,
                                environment,
                                SCRIPT,
                                SCRIPT_TIMEOUT,
                                "" + Math.min(count, MAX_JOURNAL_LINES))
                        .lines()
                        .toList();
        List<String> wanted =
                since.isAfter(Instant.EPOCH) ? JournalLines.since(lines, since) : lines;
        // Masked first, because a truncated secret would not be recognized.
        return masked(String.join("\n", wanted))
                .lines()
                .map(line -> line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)))
                .collect(Collectors.joining("\n"));
    }

    private static String journal(String name, Instant since, int lines) throws IOException {
        var command = new ArrayList<>(List.of("journalctl", "--quiet", "--output=short-iso"));
        command.add("--lines=" + Math.min(lines, MAX_JOURNAL_LINES));
        if (since.isAfter(Instant.EPOCH)) {
            command.add("--since=@" + since.getEpochSecond());
        }
        ResolvedService service = ResolvedService.of(Systemctl.SYSTEM, name);
        command.add("--unit=" + service.realName());
        service.workers().forEach(unit -> command.add("--unit=" + unit.id()));
        return output(run(command));
    }

    private static String contents(LogFile file, long offset) throws IOException {
        long wanted = file.size() < offset ? 0 : offset; // A shorter file was rotated.
        long start = Math.max(wanted, file.size() - MAX_BYTES);
        String text =
                output(
                        run(
                                List.of(
                                        "sh",
                                        "-c",
                                        READ_FILE,
                                        "sh",
                                        file.path(),
                                        "" + start,
                                        "" + MAX_BYTES)));
        return start == wanted ? text : text.substring(text.indexOf('\n') + 1);
    }

    private Listing list(List<String> services) {
        var files = new LinkedHashMap<String, LogFile>();
        var failures = new ArrayList<Log>();
        var patterns = new ArrayList<>(List.of(OWN_LOGS));
        patterns.addAll(List.of(environment.getOrDefault("APPLICATION_LOG", "").split(",", -1)));
        for (String each : services) {
            patterns.addAll(usualLogs(each));
            patterns.addAll(
                    List.of(environment.getOrDefault(User.logVariable(each), "").split(",", -1)));
        }
        for (String pattern : patterns) {
            try {
                if (!pattern.isBlank()) {
                    Path base = home.userVar().toFile().getCanonicalFile().toPath();
                    List<LogFile> found =
                            pattern.equals(OWN_LOGS)
                                    ? ownFiles(base)
                                    : find(base.resolve(pattern.strip()).normalize());
                    newest(found).forEach(file -> files.put(file.path(), file));
                }
            } catch (IOException | InvalidPathException e) {
                failures.add(new Log(pattern.strip(), List.of(), e.getMessage()));
            }
        }
        return new Listing(List.copyOf(files.values()), failures);
    }

    /** Where the distributions' servers log if they do not use the journal. */
    private static List<String> usualLogs(String service) {
        String name = service.replaceFirst("\\.service$", "");
        if (name.matches("postgresql(@[\\w.-]+)?")) {
            return List.of(
                    "/var/log/postgresql/"
                            + (name.contains("@") ? name.replace('@', '-') : "*")
                            + ".log");
        }
        return List.of("apache2", "httpd", "nginx").contains(name)
                ? List.of("/var/log/" + name + "/*error?log")
                : List.of();
    }

    /** Skips symbolic links, because the application's user could point one at any file. */
    private static List<LogFile> find(Path pattern) throws IOException {
        Path directory = Objects.requireNonNullElse(pattern.getParent(), pattern);
        // The exit code is ignored: templates name the directories of several distributions.
        String found =
                run(List.of(
                                "find",
                                directory + "/",
                                "-maxdepth",
                                "1",
                                "-type",
                                "f",
                                "-name",
                                String.valueOf(pattern.getFileName()),
                                "-printf",
                                "%s %T@ %p\\0"))
                        .output();
        return Stream.of(found.split("\0", -1))
                .map(entry -> entry.split(" ", 3))
                .filter(fields -> fields.length == 3)
                .map(fields ->
                        new LogFile(
                                fields[2],
                                Long.parseLong(fields[0]),
                                Double.parseDouble(fields[1])))
                .toList();
    }

    /**
     * Lists SAFEUSERVAR without a child process, because each start of the application waits for
     * it.
     */
    private List<LogFile> ownFiles(Path userVar) {
        var files = new ArrayList<LogFile>();
        for (String name : Objects.requireNonNullElse(userVar.toFile().list(), new String[0])) {
            if (name.endsWith(".log") && !isImportLog(name)) {
                File file = userVar.resolve(name).toFile();
                if (Files.isRegularFile(file.toPath(), LinkOption.NOFOLLOW_LINKS)) {
                    files.add(
                            new LogFile(
                                    file.getPath(), file.length(), file.lastModified() / 1000.0));
                }
            }
        }
        return files;
    }

    private boolean isImportLog(String name) {
        return name.startsWith("import-") && kind().calls(Hook.IMPORT);
    }

    /** The newest files, oldest first. */
    private static List<LogFile> newest(List<LogFile> files) {
        var sorted = new ArrayList<>(files);
        sorted.sort((a, b) -> Double.compare(a.modified(), b.modified()));
        return sorted.subList(Math.max(0, sorted.size() - FILES_PER_PATTERN), sorted.size());
    }

    private static Program.Result run(List<String> command) throws IOException {
        Program.Result result =
                Program.of(command).environment(Map.of("LC_ALL", "C.UTF-8")).run(TIMEOUT);
        if (result.killed()) {
            throw new IOException(
                    "%s did not finish within %d s"
                            .formatted(command.getFirst(), TIMEOUT.toSeconds()));
        }
        return result;
    }

    private static String output(Program.Result result) throws IOException {
        if (!result.succeeded()) {
            throw new IOException(result.errors().strip());
        }
        return result.output();
    }
}
