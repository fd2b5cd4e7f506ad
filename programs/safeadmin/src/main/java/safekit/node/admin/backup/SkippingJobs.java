package safekit.node.admin.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import safekit.core.diagnostics.message.CommandText;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.linux.concurrent.Deadline;
import safekit.linux.file.PinnedPath;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.linux.mount.WriteProtection;
import safekit.linux.process.ProcessEntry;
import safekit.linux.process.ProcessTable;
import safekit.linux.view.ReaderCommand;
import safekit.node.admin.coverage.Crontabs;
import safekit.node.admin.platform.module.FreedDirectories;
import safekit.node.admin.platform.module.Modules;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.problem.ProblemBoard;

/**
 * Reports the node's own backup jobs that skip a replicated directory because they stay on one file
 * system. A FUSE mount always has a device number of its own, so only the job can be corrected. It
 * reads root's cron jobs and the local units, and watches the programs that run. Only one thread of
 * the board calls {@link #find}.
 */
final class SkippingJobs implements ProblemBoard.Source {
    private static final System.Logger LOG = System.getLogger(SkippingJobs.class.getName());
    private static final Duration SCAN_INTERVAL = Duration.ofMinutes(1);
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(4);

    /** A little longer than the interval of a weekly job. */
    private static final Duration MEMORY = Duration.ofDays(8);

    private static final int MAX_SCRIPT_BYTES = 256 << 10;
    private static final int MAX_DEPTH = 2;

    private final Modules modules;
    private final Map<Skip, Instant> seen = new HashMap<>();
    private Map<Path, String> directories = Map.of();
    private List<Skip> scheduled = List.of();
    private Deadline nextScan = Deadline.after(Duration.ZERO);
    private Deadline nextWatch = Deadline.after(Duration.ZERO);

    /**
     * @param job the file with the command, or the program if it was seen running
     */
    record Skip(String job, String program, Path directory) {}

    SkippingJobs(Modules modules) {
        this.modules = modules;
    }

    @Override
    public List<Problem> find() throws IOException {
        var now = new TreeMap<Path, String>();
        for (String module : modules.configured()) {
            FreedDirectories.of(modules.readable(module)).forEach(each -> now.put(each, module));
        }
        if (now.isEmpty()) {
            return List.of();
        }
        if (nextScan.hasPassed() || !now.equals(directories)) {
            scheduled = scan(jobs(), now.keySet(), MountTable.read());
            directories = now;
            nextScan = Deadline.after(SCAN_INTERVAL);
        }
        if (nextWatch.hasPassed()) {
            watch();
            nextWatch = Deadline.after(WATCH_INTERVAL);
        }
        // The file is the better report, and its correction ends the problem at once.
        scheduled.forEach(
                each -> seen.remove(new Skip(each.program, each.program, each.directory)));
        seen.values().removeIf(last -> last.plus(MEMORY).isBefore(Instant.now()));
        var all = new ArrayList<>(scheduled);
        all.addAll(seen.keySet());
        return all.stream()
                .filter(each -> now.containsKey(each.directory))
                .map(this::problem)
                .toList();
    }

    private Problem problem(Skip skip) {
        String module = String.valueOf(directories.get(skip.directory));
        String files =
                skip.job.equals(skip.program)
                        ? "/etc /usr/local/bin /usr/local/sbin"
                        : CommandText.shellWord(skip.job);
        return ProblemCode.BACKUP_SKIPS_DATA
                .here()
                .in(module)
                .about(skip.job + ":" + skip.directory)
                .with("job", skip.job)
                .with("program", skip.program)
                .with("directory", skip.directory.toString())
                .fixedBy(
                        Fix.run("grep -rsnw %s %s".formatted(skip.program, files))
                                .when("when.findCommand"));
    }

    /** The texts of the jobs that root controls, by their paths. */
    private static Map<String, String> jobs() throws IOException {
        Map<String, String> texts = Crontabs.read();
        texts.keySet().removeIf(each -> !each.startsWith("/etc/") && !each.endsWith("/root"));
        var files =
                new ArrayList<>(OptionalFiles.list(Path.of("/etc/systemd/system"), "*.service"));
        files.addAll(Crontabs.scriptFiles());
        files.forEach(each -> texts.put(each.toString(), text(each)));
        return texts;
    }

    /** Empty unless only root can change the file, which keeps hostile input out. */
    private static String text(Path file) {
        try {
            return Files.isRegularFile(file)
                            && Files.size(file) <= MAX_SCRIPT_BYTES
                            && PinnedPath.otherWriter(file).isEmpty()
                    ? new String(PinnedPath.read(file, MAX_SCRIPT_BYTES), ISO_8859_1)
                    : "";
        } catch (IOException unreadable) {
            LOG.log(System.Logger.Level.DEBUG, "a job's script cannot be read", unreadable);
            return "";
        }
    }

    /** Looks at these jobs and at the scripts that they run. */
    static List<Skip> scan(Map<String, String> jobs, Set<Path> directories, MountTable mounts)
            throws IOException {
        var found = new ArrayList<Skip>();
        var visited = new HashSet<>(jobs.keySet());
        Map<String, String> level = jobs;
        for (int depth = 0; depth <= MAX_DEPTH; depth++) {
            var called = new TreeMap<String, String>();
            for (var job : level.entrySet()) {
                JobScript script = JobScript.parse(job.getValue());
                for (Path directory : directories) {
                    script.readers().stream()
                            .filter(each ->
                                    !script.saved().contains(directory)
                                            && loses(each, directory, mounts))
                            .limit(1)
                            .forEach(each ->
                                    found.add(new Skip(job.getKey(), each.program(), directory)));
                }
                for (String path : script.paths()) {
                    // A replicated directory may hang, and its scripts are the application's.
                    if (directories.stream().noneMatch(Path.of(path)::startsWith)
                            && visited.add(path)) {
                        called.put(path, text(Path.of(path)));
                    }
                }
            }
            called.values().removeIf(text -> !text.startsWith("#!"));
            level = called;
        }
        return found;
    }

    /** Whether it would have read the directory if that were not replicated. */
    private static boolean loses(ReaderCommand reader, Path directory, MountTable mounts) {
        Mount volume = WriteProtection.beneath(mounts, directory, MountTable.REPLICATED);
        if (volume == null) {
            return false;
        }
        List<Path> paths = reader.paths();
        boolean hasTarget = List.of("rsync", "cp").contains(reader.program()) && !paths.isEmpty();
        return reader.skips(directory, false)
                && (hasTarget ? paths.subList(0, paths.size() - 1) : paths)
                        .stream()
                                .filter(directory::startsWith)
                                .map(mounts::containing)
                                .anyMatch(each ->
                                        each != null && each.device().equals(volume.device()));
    }

    private void watch() throws IOException {
        for (ProcessEntry process : ProcessTable.read().processes()) {
            if (JobScript.PROGRAMS.contains(process.name()) && isAdministrators(process)) {
                try {
                    Path own = Path.of("/proc/" + process.id());
                    ReaderCommand reader = ReaderCommand.of(own, own);
                    if (reader != null) {
                        note(reader, MountTable.of(own));
                    }
                } catch (IOException ended) {
                    LOG.log(System.Logger.Level.DEBUG, "a program cannot be examined", ended);
                }
            }
        }
    }

    /** Not another user's, and not one of SafeKit's own, as for an import. */
    private static boolean isAdministrators(ProcessEntry process) {
        return ProcessTable.user(process.id()).filter(user -> user == 0).isPresent()
                && ProcessHandle.current()
                        .descendants()
                        .noneMatch(each -> each.pid() == process.id());
    }

    private void note(ReaderCommand reader, MountTable mounts) {
        for (Path directory : directories.keySet()) {
            Mount top = mounts.top(directory);
            var skip = new Skip(reader.program(), reader.program(), directory);
            if (reader.names(directory)) {
                seen.remove(skip);
            } else if (top != null
                    && top.fuse()
                    && !top.isSnapshot()
                    && loses(reader, directory, mounts)) {
                seen.put(skip, Instant.now());
            }
        }
    }
}
