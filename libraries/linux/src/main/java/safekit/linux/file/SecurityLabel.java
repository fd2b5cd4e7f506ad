package safekit.linux.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import safekit.linux.process.Program;
import safekit.linux.sys.Memory;
import safekit.linux.sys.Scratch;

/**
 * The SELinux label of a replicated directory, such as {@code system_u:object_r:mysqld_db_t:s0}.
 *
 * <p>SELinux gives each file of a FUSE mount the type {@code fusefs_t}, which confined services
 * such as MariaDB and PostgreSQL may not use, and never asks the mount for the labels of the files
 * below. So the mount as a whole gets the label of the directory that it covers, if a service may
 * use that.
 *
 * @param text empty when there is none: SELinux is off, or the file system has no labels
 */
public record SecurityLabel(String text) {
    private static final Path FILE_SYSTEMS = Path.of("/proc/filesystems");
    private static final byte[] ATTRIBUTE = "security.selinux".getBytes(StandardCharsets.US_ASCII);

    /**
     * The SELinux types of new directories for which the policy has no rule, so that no confined
     * service may use them.
     */
    private static final Set<String> NOBODYS = Set.of("default_t", "unlabeled_t", "file_t");

    /** The label of the directory at the top of this tree. */
    public static SecurityLabel of(LowerTree tree) throws IOException {
        // The kernel has this type of file system only while SELinux is on.
        if (!Files.readString(FILE_SYSTEMS).contains("selinuxfs")) {
            return new SecurityLabel("");
        }
        long value = Scratch.mine().value();
        int length = LowerFile.extended(tree.descriptor(), ATTRIBUTE, value, Scratch.VALUE_BYTES);
        String text =
                length <= 0
                        ? ""
                        : new String(Memory.bytesAt(value, length), StandardCharsets.UTF_8);
        return new SecurityLabel(text.replace("\0", ""));
    }

    /**
     * The option that gives a mount this label, to be appended to the other options of mount(2).
     * Empty without a label, and for one that is nobody's: then the mount has {@code fusefs_t},
     * which the policy opens to some services.
     */
    public String mountOption() {
        // In quotes, because commas separate the categories of a label.
        return text.isEmpty() || isNobodys() ? "" : ",context=\"" + text + "\"";
    }

    /** Whether the policy lets no confined service use files with this label. */
    public boolean isNobodys() {
        String[] words = text.split(":", 4);
        return words.length > 2 && NOBODYS.contains(words[2]);
    }

    /**
     * The label and path of a nearby subdirectory whose type differs, as far as a quick search
     * finds one.
     */
    public Optional<String> otherTypeBelow(Path directory) throws IOException {
        String type = text.replaceFirst("^[^:]*:[^:]*:([^:]*).*", "*:$1:*");
        return Program.of(
                        "find",
                        directory + "/",
                        "-xdev",
                        "-maxdepth",
                        "4",
                        "-type",
                        "d",
                        "!",
                        "-name",
                        "lost+found",
                        "!",
                        "-context",
                        type,
                        "-printf",
                        "%p (%Z)",
                        "-quit")
                .run(Duration.ofSeconds(5))
                .stdout()
                .tail()
                .lines()
                .findFirst();
    }
}
