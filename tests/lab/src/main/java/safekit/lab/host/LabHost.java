package safekit.lab.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One host of the lab. It has its own network, mount, pid, uts and ipc namespaces, its own /run,
 * /tmp, /var/tmp and /dev/shm, and a disk, which every host of a lab has mounted at the same path.
 * The rest of the filesystem is the machine's.
 */
public final class LabHost {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** Name, number (from 1), name of the network namespace, and where the disk is mounted. */
    record Identity(String name, int number, String namespace, Path disk) {}

    private final Identity identity;
    private final DataDisk disk;
    private final Switch network;
    private final List<Lan> lans;
    private final Map<String, String> environment = new TreeMap<>();
    private volatile @Nullable RunningHost running;
    private boolean paused;
    private List<String> launcher = List.of();

    LabHost(Identity identity, DataDisk disk, Switch network, List<Lan> lans) {
        this.identity = identity;
        this.disk = disk;
        this.network = network;
        this.lans = lans;
        environment.put("SAFEKIT_BOOT_ID_FILE", RunningHost.BOOT_ID.toString());
    }

    public String name() {
        return identity.name();
    }

    /** Where the host's own disk is mounted: the same path on every host of the lab. */
    public Path disk() {
        return identity.disk();
    }

    public String address(Lan lan) {
        return lan.address(identity.number());
    }

    public String hardwareAddress(Lan lan) {
        return lan.hardwareAddress(identity.number());
    }

    /** Sets a variable in the environment of all later commands. */
    public void define(String variable, String value) {
        environment.put(variable, value);
    }

    void limitMemory(MemoryLimit limit) {
        disk.bypassCache();
        launcher = limit.enter();
    }

    public boolean isOn() {
        return running != null;
    }

    /** The network in which Java code runs that needs the host's network. */
    public NetworkNamespace network() {
        return on().network();
    }

    /**
     * The path by which this JVM can open a file of the host. Prefer {@link #exec} for replicated
     * directories: a filesystem that hangs would hang this JVM.
     */
    public Path path(Path path) {
        return Path.of("/proc", on().init() + "", "root").resolve(Path.of("/").relativize(path));
    }

    /** The command that opens a shell on the host. */
    public String shellCommand() {
        var line = on().enter();
        line.add("env");
        environment.forEach((variable, value) -> line.add("%s='%s'".formatted(variable, value)));
        line.add("bash");
        return String.join(" ", line);
    }

    // --- acts ---

    /** Runs a command on the host; it is killed after 30 s. */
    public Outcome exec(String... command) {
        return exec(DEADLINE, command);
    }

    public Outcome exec(Duration deadline, String... command) {
        var limited = new ArrayList<>(List.of("timeout", "-s", "KILL"));
        limited.add(deadline.toMillis() / 1000.0 + "s");
        limited.addAll(List.of(command));
        return Shell.run(inside(limited), "", deadline.plusSeconds(5));
    }

    /**
     * Starts a program on the host. The caller holds its standard input and output and must end it;
     * it dies with the host.
     */
    public Process talk(String... program) {
        try {
            return Shell.builder(inside(List.of(program))).redirectErrorStream(true).start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private List<String> inside(List<String> command) {
        var line = on().enter();
        line.addAll(0, launcher);
        line.add("env");
        line.add("--chdir=" + disk());
        environment.forEach((variable, value) -> line.add(variable + "=" + value));
        line.addAll(command);
        return line;
    }

    /** Copies a file or tree of the machine to a path of the host that does not exist yet. */
    public void copyIn(Path source, Path target) {
        Shell.must("cp", "-a", source.toString(), path(target).toString());
    }

    /** Starts a program that goes on until the host ends; its output goes to a file. */
    public void launch(Path output, String... program) {
        var script = "exec setsid --fork \"$@\" >>'" + output + "' 2>&1 </dev/null";
        var line = new ArrayList<>(List.of("sh", "-c", script, "launch"));
        line.addAll(List.of(program));
        exec(line.toArray(String[]::new)).orThrow();
    }

    /**
     * Switches the power off: the host stops at once and loses its page cache. Unsynced data may
     * survive all the same, because the kernel can write it back at any time.
     */
    public void powerOff() {
        RunningHost host = on();
        network.down(identity.number());
        Kernel.shutDown(path(disk()));
        running = null;
        host.kill();
        network.unplug(identity.number());
        if (paused) {
            paused = false;
            network.unblock(name());
        }
        disk.awaitReleased();
    }

    /** Switches the host on: the journal is replayed, the boot id is new, and nothing runs. */
    public void powerOn() {
        if (running != null) {
            throw new IllegalStateException(name() + " is on already");
        }
        var namespace = NetworkNamespace.create(identity.namespace());
        network.plug(namespace, name(), identity.number(), lans);
        running = RunningHost.boot(namespace, name(), disk.device(), disk());
    }

    /**
     * Stores the disk of this host, which is off, in an archive: {@link Lab#host(String, Path)}
     * makes a host with it. Files keep their numbers, so that what names files by them stays right.
     */
    public void storeDisk(Path archive) {
        unusedDisk().store(archive);
    }

    /** Takes a snapshot of the disk of this host, which is off. */
    public void snapshotDisk() {
        unusedDisk().snapshot();
    }

    /** Reverts the disk of this host, which is off, to its last snapshot. */
    public void revertDisk() {
        unusedDisk().revert();
    }

    /** Whether the disk of this host, which is off, was cut off without a flush or an unmount. */
    public boolean diskNeedsRecovery() {
        return unusedDisk().needsRecovery();
    }

    private DataDisk unusedDisk() {
        if (running != null) {
            throw new IllegalStateException(name() + " is on: its disk changes");
        }
        return disk;
    }

    /** Freezes the whole host: no process runs, no packet passes, carrier and memory stay. */
    public void pause() {
        paused = true;
        network.block(name());
        signalAll("STOP");
    }

    /** Ends {@link #pause}; nothing happens when the host is not paused. */
    public void resume() {
        if (paused) {
            paused = false;
            network.unblock(name());
            signalAll("CONT");
            ProcessHandle.current().children().forEach(LabHost::wake);
        }
    }

    /** Limits what the host receives on a lan to this many Mbit/s, until its next power-off. */
    public void limitBandwidth(Lan lan, int megabits) {
        network.limit(lan, identity.number(), megabits);
    }

    /** Stops one process, as if it hung; {@code pid} is its id inside the host. */
    public void hang(long pid) {
        signal("STOP", pid);
    }

    /** Kills one process; {@code pid} is its id inside the host. */
    public void kill(long pid) {
        signal("KILL", pid);
    }

    /** Fills the host's disk to the last byte. */
    public void fillDisk() {
        // A large write can fail as a whole although a smaller one would still fit.
        String script =
                "fallocate -l $(df --output=avail -B1 . | tail -1) .fill; for size in 1M 4k; do"
                        + " dd if=/dev/zero bs=$size >>.fill 2>/dev/null; sync .fill; done";
        exec("sh", "-c", script).orThrow();
    }

    /** Ends {@link #fillDisk}. */
    public void freeDisk() {
        exec("rm", "-f", ".fill").orThrow();
    }

    /**
     * Finds the processes whose command line contains all these words: their ids inside the host,
     * and command lines.
     */
    public Map<Long, String> processes(String... words) {
        return on().processes(List.of(words));
    }

    /** Removes the host at the end of the lab; its disk goes with the lab's directory. */
    void discard() {
        RunningHost host = running;
        running = null;
        if (host != null) {
            host.kill();
        }
    }

    private void signal(String signal, long pid) {
        exec("sh", "-c", "kill -" + signal + " " + pid).orThrow();
    }

    /**
     * Signals all processes of the host. Not with `timeout` around the command: that would be
     * stopped too.
     */
    private void signalAll(String signal) {
        var line = on().enter();
        line.addAll(List.of("sh", "-c", "kill -" + signal + " -1 2>/dev/null; true"));
        Shell.run(line, "", DEADLINE).orThrow();
    }

    /**
     * Continues a process outside of the host: nsenter stops itself together with the command that
     * it waits for.
     */
    private static void wake(ProcessHandle child) {
        try {
            Shell.builder(List.of("kill", "-CONT", child.pid() + "")).start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private RunningHost on() {
        RunningHost host = running;
        if (host == null) {
            throw new HostIsOff(name());
        }
        return host;
    }
}
