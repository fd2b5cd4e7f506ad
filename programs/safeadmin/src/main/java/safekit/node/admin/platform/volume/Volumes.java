package safekit.node.admin.platform.volume;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.WARNING;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.replication.volume.Fstab;
import safekit.core.replication.volume.WrongVolume;
import safekit.core.replication.volume.WrongVolume.Mark;
import safekit.linux.file.DurableFile;
import safekit.linux.file.LowerTree;
import safekit.linux.fuse.FuseMount;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.linux.mount.WriteProtection;
import safekit.node.admin.platform.module.OptionalFiles;
import safekit.node.home.ModuleHome;
import safekit.node.store.GenerationFile;
import safekit.replication.DirectoryMark;

/** The volumes beneath the replicated directories of a stopped module, at one moment. */
public final class Volumes {
    private static final System.Logger LOG = System.getLogger(Volumes.class.getName());
    private static final Path FSTAB = Path.of("/etc/fstab");
    private static final String WORD = "(?:[\\w.*+-]|%\\p{XDigit}{2})++";

    private final ModuleHome module;
    private final Map<String, Entry> stored;
    private final Map<String, Entry> current = new TreeMap<>();
    private final List<WrongVolume> wrong = new ArrayList<>();

    private Volumes(ModuleHome module) throws IOException {
        this.module = module;
        stored = read(module);
    }

    /** Looks at each replicated directory. Changes nothing. */
    public static Volumes inspect(ModuleHome module, ModuleConfig config) throws IOException {
        var volumes = new Volumes(module);
        for (ReplicatedDirectory directory : config.directories()) {
            volumes.inspect(directory.directory());
        }
        return volumes;
    }

    private void inspect(String directory) throws IOException {
        long anchor = anchor();
        Mark mark = mark(Path.of(directory), anchor);
        Entry last = stored.get(directory);
        boolean configured = last == null ? !stored.isEmpty() : last.configuredAt() == anchor;
        boolean exempt = configured && mark != Mark.MATCHES;
        // Read after the mark, because opening the directory may have triggered an automount.
        Set<String> mounted = WriteProtection.otherMountPoints(FuseMount.TYPE);
        WrongVolume.check(
                        directory,
                        exempt ? Mark.UNKNOWN : mark,
                        last == null ? "/" : last.mountPoint(),
                        mounted,
                        Fstab.parse(OptionalFiles.text(FSTAB)))
                .ifPresent(wrong::add);
        String point = WrongVolume.mountPoint(directory, mounted);
        current.put(directory, new Entry(point, exempt ? anchor : 0));
    }

    /** The directories that do not hold the module's data. */
    public List<WrongVolume> wrong() {
        return List.copyOf(wrong);
    }

    /** The mount points that held a directory at the last start, and are not mounted now. */
    public List<String> unmounted() {
        return stored.entrySet().stream()
                .filter(each ->
                        current.containsKey(each.getKey())
                                && current.get(each.getKey()).mountPoint().length()
                                        < each.getValue().mountPoint().length())
                .map(each -> each.getValue().mountPoint())
                .distinct()
                .toList();
    }

    /** Whether some directory is not recognized, although no volume is known to be unmounted. */
    public boolean areReplaced() {
        return !wrong.isEmpty()
                && unmounted().isEmpty()
                && wrong.stream().allMatch(each -> each.toMount().isEmpty());
    }

    /** Whether one of the directories that are not recognized has files. */
    public boolean haveOtherData() throws IOException {
        for (WrongVolume each : wrong) {
            if (OptionalFiles.list(Path.of(each.directory()), "*").stream()
                    .anyMatch(file -> !file.endsWith("lost+found"))) {
                return true;
            }
        }
        return false;
    }

    /** Whether this directory holds the module's data, as far as that can be known. */
    public boolean isRight(Path directory) {
        return wrong.stream().noneMatch(each -> Path.of(each.directory()).equals(directory));
    }

    /**
     * Stores where the directories are now, for later checks. A full disk must not keep the module
     * from starting, so a failure is only logged.
     */
    public void accept() {
        try {
            if (!current.equals(stored)) {
                write(module, current);
            }
        } catch (IOException e) {
            LOG.log(WARNING, "{0}: the mount points are not stored: {1}", module.name(), e);
        }
    }

    /**
     * The anchor in the generation record; 0 if there is none. The module reports a damaged
     * generation record itself.
     */
    private long anchor() {
        try {
            return GenerationFile.read(module.generationSlots()).anchor();
        } catch (IOException e) {
            LOG.log(DEBUG, "{0} has no readable generation record: {1}", module.name(), e);
            return 0;
        }
    }

    private static Mark mark(Path directory, long anchor) throws IOException {
        Mount top = MountTable.read().top(directory);
        if (top != null && top.type().equals(FuseMount.TYPE)) {
            return Mark.UNKNOWN; // The mount of a dead process, which must not be accessed.
        }
        if (Files.notExists(directory)) {
            return anchor == 0 ? Mark.UNKNOWN : Mark.MISSING;
        }
        try (LowerTree tree = LowerTree.open(directory)) {
            DirectoryMark found = DirectoryMark.of(tree.descriptor(), directory).orElse(null);
            if (anchor == 0) {
                return Mark.UNKNOWN;
            }
            return found == null
                    ? Mark.MISSING
                    : found.holds(anchor) ? Mark.MATCHES : Mark.DIFFERENT;
        } catch (IOException e) { // Requirements refuses the start with this reason.
            LOG.log(DEBUG, "the anchor of {0} cannot be read: {1}", directory, e);
            return Mark.UNKNOWN;
        }
    }

    /**
     * A line of the file {@code volumes}: where a directory was when it was last accepted.
     *
     * @param configuredAt the module's anchor when {@code safekit config} put this directory in the
     *     place of others, else 0. The directory cannot carry that anchor, only a later one
     */
    private record Entry(String mountPoint, long configuredAt) {}

    /** The entries by directory. Empty for a module that an older version has stored. */
    private static Map<String, Entry> read(ModuleHome module) throws IOException {
        var entries = new TreeMap<String, Entry>();
        for (String line : OptionalFiles.text(file(module)).split("\n", -1)) {
            if (line.matches(WORD + " " + WORD + " \\p{XDigit}{1,16}")) {
                String[] words = line.split(" ", -1);
                long anchor = Long.parseUnsignedLong(words[2], 16);
                entries.put(
                        URLDecoder.decode(words[0], UTF_8),
                        new Entry(URLDecoder.decode(words[1], UTF_8), anchor));
            }
        }
        return entries;
    }

    private static void write(ModuleHome module, Map<String, Entry> entries) throws IOException {
        var text = new StringBuilder();
        for (var entry : entries.entrySet()) {
            String directory = URLEncoder.encode(entry.getKey(), UTF_8);
            String point = URLEncoder.encode(entry.getValue().mountPoint(), UTF_8);
            text.append("%s %s %x\n".formatted(directory, point, entry.getValue().configuredAt()));
        }
        DurableFile.write(file(module), text.toString());
    }

    public static Path file(ModuleHome module) {
        return module.userVar().resolve("volumes");
    }
}
