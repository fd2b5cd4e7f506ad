package safekit.node.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.linux.file.DurableFile;
import safekit.node.home.ModuleHome;

/**
 * A switch that an administrator sets with a command such as {@code safekit failover off}. It stays
 * over stops and starts until the opposite command or the next {@code safekit config}. safeadmin
 * keeps it in a file of SAFEUSERVAR that contains {@code on} or {@code off}.
 */
public record UserSetting(Path file) {
    /** The switch of {@code safekit failover}. */
    public static final String FAILOVER = "failover";

    /** The switch of {@code safekit checker}. */
    public static final String CHECKER = "checker";

    /** The switch of {@code safekit errd}. */
    public static final String ERRD = "errd";

    /** The switch of {@code safekit boot}. */
    public static final String BOOT = "boot";

    /** The names of all switches. */
    public static final List<String> ALL = List.of(FAILOVER, CHECKER, ERRD, BOOT);

    private static final List<String> RESET_BY_CONFIG = List.of(FAILOVER, CHECKER, ERRD);

    public static UserSetting of(ModuleHome module, String name) {
        return new UserSetting(module.userVar().resolve("usersetting." + name));
    }

    /**
     * Forgets all switches but {@link #BOOT}, because a new configuration is applied. Returns the
     * names of those that an administrator had set.
     */
    public static List<String> reset(ModuleHome module) throws IOException {
        var touched = new ArrayList<String>();
        for (String name : RESET_BY_CONFIG) {
            if (of(module, name).forget()) {
                touched.add(name);
            }
        }
        return touched;
    }

    /** The switches that {@link #reset} would remove now. */
    public static List<String> toReset(ModuleHome module) {
        return RESET_BY_CONFIG.stream()
                .filter(name -> Files.exists(of(module, name).file))
                .toList();
    }

    /** Removes the switch. Returns whether an administrator had set it. */
    public boolean forget() throws IOException {
        boolean set = Files.deleteIfExists(file);
        Files.deleteIfExists(authorFile());
        return set;
    }

    /** The position of the switch; null when no administrator has set it. */
    public @Nullable Boolean read() throws IOException {
        return Files.exists(file) ? Files.readString(file).trim().equals("on") : null;
    }

    /** Sets the switch, and records who did. */
    public void write(boolean on, String author) throws IOException {
        DurableFile.write(authorFile(), author + "\n");
        DurableFile.write(file, on ? "on\n" : "off\n");
    }

    /**
     * Who set a switch, and when.
     *
     * @param author empty if an earlier version stored the switch
     * @param since in seconds since 1970
     */
    public record Change(String author, long since) {}

    /** Who switched it off; null unless it is off. */
    public @Nullable Change switchedOff() throws IOException {
        try {
            if (!Boolean.FALSE.equals(read())) {
                return null;
            }
            String author =
                    Files.exists(authorFile()) ? Files.readString(authorFile()).strip() : "";
            return new Change(author, Files.getLastModifiedTime(file).toInstant().getEpochSecond());
        } catch (NoSuchFileException forgottenMeanwhile) {
            return null;
        }
    }

    /** A file of its own, because earlier versions expect nothing but the position in the first. */
    private Path authorFile() {
        return file.resolveSibling(file.getFileName() + ".author");
    }
}
