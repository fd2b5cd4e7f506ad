package safekit.node.admin.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static safekit.linux.concurrent.Deadline.UNLIMITED;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.linux.process.ProcessIdentity;
import safekit.linux.process.Program;
import safekit.node.cluster.OwnNode;
import safekit.node.home.ModuleHome;
import safekit.node.home.ProductVersion;

/** Adds what the operating system reports to a dump. */
record SystemReports(ModuleHome module, DumpFiles files) {
    /** Without the arguments, which may hold passwords, and whose reading can hang. */
    private static final String PROCESSES =
            "ps -eo pid,ppid,user:16,stat,etime,time,rss,wchan:24,comm --forest";

    /**
     * Not the whole journal, which has the command lines of sudo, for example. Nor the whole unit
     * of safeadmin, in which applications run too. systemd labels the output of a unit with the
     * name of its program.
     */
    private static final String JOURNAL =
            "journalctl -q --no-pager -r -n 5000 -o short-iso-precise _TRANSPORT=kernel + _PID=1"
                    + " + SYSLOG_IDENTIFIER=safekit + SYSLOG_IDENTIFIER=safeadmin"
                    + " + SYSLOG_IDENTIFIER=safewebserver";

    private static final List<String> KERNEL_FILES =
            List.of(
                    "/etc/os-release",
                    "/proc/version",
                    "/proc/uptime",
                    "/proc/loadavg",
                    "/proc/pressure/cpu",
                    "/proc/pressure/io",
                    "/proc/pressure/memory",
                    "/proc/meminfo",
                    "/proc/diskstats",
                    "/proc/self/mounts");

    void start() {
        files.startFile("heartplug", this::node);
        files.startFile("threads/kernel.txt", this::kernelStacks);
        run("processes.txt", PROCESSES);
        run("last.txt", "last -x -n 50 reboot shutdown");
        run("network/addresses.txt", "ip -s address");
        run("network/routes.txt", "ip route show table all");
        run("network/neighbors.txt", "ip neighbor");
        run("network/sockets.txt", "ss -tuln");
    }

    /** Unlike the other reports, the journal repeats the module's log, so it may hold secrets. */
    void startJournal() {
        run("systemevt.txt", JOURNAL);
    }

    private String node() throws IOException {
        Path var = module.home().var();
        FileStore disk = Files.getFileStore(var);
        var text = new StringBuilder();
        text.append("Host: %s\n".formatted(OwnNode.hostName()));
        text.append("Time: %s\n".formatted(ZonedDateTime.now(ZoneId.systemDefault())));
        text.append(
                "SafeKit: %s in %s\n".formatted(ProductVersion.running(), module.home().safe()));
        text.append("Java: %s\n".formatted(Runtime.version()));
        text.append("CPUs: %d\n".formatted(Runtime.getRuntime().availableProcessors()));
        text.append(
                "Free in %s: %d of %d MiB\n"
                        .formatted(var, disk.getUsableSpace() >> 20, disk.getTotalSpace() >> 20));
        for (String file : KERNEL_FILES) {
            text.append("\n--- %s\n%s\n".formatted(file, read(Path.of(file))));
        }
        return text.toString();
    }

    /** The running process that a lock file names; null if there is none. */
    static @Nullable ProcessIdentity process(Path lock) throws IOException {
        ProcessIdentity process = ProcessIdentity.read(lock);
        return process != null && process.isAlive() ? process : null;
    }

    /** Shows where a process hangs even if it cannot answer any more. */
    private String kernelStacks() throws IOException {
        return kernelStacks("safeadmin", module.home().lock())
                + kernelStacks("the module process", module.lock());
    }

    private static String kernelStacks(String name, Path lock) throws IOException {
        ProcessIdentity process = process(lock);
        if (process == null) {
            return "--- %s is not running\n\n".formatted(name);
        }
        var text = new StringBuilder("--- %s, process %d\n".formatted(name, process.id()));
        try (DirectoryStream<Path> threads =
                Files.newDirectoryStream(Path.of("/proc/" + process.id(), "task"))) {
            for (Path thread : threads) {
                List<String> status =
                        read(thread.resolve("status"))
                                .lines()
                                .filter(line -> line.matches("(Name|State|Pid):.*"))
                                .toList();
                text.append(String.join("  ", status).replace('\t', ' ')).append('\n');
                text.append(read(thread.resolve("stack")).indent(4)).append('\n');
            }
        }
        return text.toString();
    }

    /**
     * Kernels differ in the files that they offer, so the reason takes the place of the content.
     */
    private static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(DumpFiles.MAX_FILE_BYTES), UTF_8).stripTrailing();
        } catch (IOException e) {
            return "(not available: %s)".formatted(e.getMessage());
        }
    }

    private void run(String name, String commandLine) {
        Program program =
                Program.of(commandLine.split(" ", -1))
                        .mergeErrors()
                        .killAfterBytes(DumpFiles.MAX_FILE_BYTES / 2);
        files.start(
                name,
                () -> {
                    try {
                        files.add(
                                name,
                                "$ " + commandLine + "\n" + program.run(UNLIMITED).stdout().text());
                    } catch (IOException e) {
                        files.omit(name, String.valueOf(e.getMessage()));
                    }
                });
    }
}
