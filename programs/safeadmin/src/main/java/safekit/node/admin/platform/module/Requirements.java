package safekit.node.admin.platform.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.Finding;
import safekit.core.config.Findings;
import safekit.core.config.module.ModuleConfig;
import safekit.core.config.module.application.User;
import safekit.core.config.module.replication.Image;
import safekit.core.config.module.replication.ReplicatedDirectory;
import safekit.core.config.module.service.Mode;
import safekit.core.ha.script.Family;
import safekit.linux.file.LowerTree;
import safekit.linux.file.PinnedPath;
import safekit.linux.file.SecurityLabel;
import safekit.linux.fuse.FuseMount;
import safekit.linux.mount.Machine;
import safekit.linux.mount.Mount;
import safekit.linux.mount.MountTable;
import safekit.node.home.ModuleHome;
import safekit.node.script.Scripts;
import safekit.replication.ReplicatedSubvolumes;

/**
 * Checks what a module needs from its machine, at {@code safekit config} and again at each start,
 * because directories can be moved and scripts can lose their permissions in between.
 */
public final class Requirements {
    private Requirements() {}

    /** The reason why a configured module cannot start now; empty when it can. */
    public static String unmet(ModuleHome module, ModuleConfig config) throws IOException {
        String unmet = unmetByDirectories(module, config);
        if (!unmet.isEmpty()) {
            return unmet;
        }
        for (Finding finding : scripts(module.safeconf().toString(), config, module.userBin())) {
            return "%s (%s)".formatted(finding.what(), finding.howToCorrect());
        }
        ScriptFormats.Defect defect = new ScriptFormats(module.userBin(), config).ofStartScripts();
        return defect == null
                ? ""
                : "%s (safekit config -m %s says how to correct it)"
                        .formatted(defect.what(), module.name());
    }

    /** The reason why its directories cannot be replicated now; empty when they can. */
    public static String unmetByDirectories(ModuleHome module, ModuleConfig config)
            throws IOException {
        for (Finding finding : directories(module.safeconf().toString(), config)) {
            if (finding.isError()) {
                return "%s (%s)".formatted(finding.what(), finding.howToCorrect());
            }
        }
        return "";
    }

    /** Finds start scripts that would be skipped silently because they are not executable. */
    public static List<Finding> scripts(String file, ModuleConfig config, Path scripts) {
        Findings findings = new Findings(file);
        User user = config.user();
        for (Family family : Family.START_ORDER) {
            boolean runs = config.mode() == Mode.MIRROR || family == Family.both;
            Path script = user == null || !runs ? null : notExecutable(scripts, family.start());
            if (user != null && script != null) {
                findings.warning(
                        user.source().at(),
                        "the script %s is not executable".formatted(script),
                        "it would not run, and neither would what it starts",
                        "chmod +x " + script);
            }
        }
        return findings.inReadingOrder();
    }

    private static @Nullable Path notExecutable(Path scripts, String name) {
        if (Scripts.find(scripts, name) != null) {
            return null;
        }
        for (String candidate : List.of(name, name + ".sh")) {
            Path file = scripts.resolve(candidate);
            if (Files.isRegularFile(file)) {
                return file;
            }
        }
        return null;
    }

    /** Checks that replication works here, and each directory exists and has no mounts below. */
    public static List<Finding> directories(String file, ModuleConfig config) throws IOException {
        Findings findings = new Findings(file);
        if (!config.directories().isEmpty()) {
            var at = config.directories().getFirst().source().at();
            for (Machine.Lack lack : Machine.read().lacks()) {
                if (lack.hinders()) {
                    findings.error(at, lack.what(), lack.why(), lack.howToCorrect());
                } else {
                    findings.warning(at, lack.what(), lack.why(), lack.howToCorrect());
                }
            }
        }
        images(findings, config);
        MountTable mounts = MountTable.read();
        for (ReplicatedDirectory replicated : config.directories()) {
            Path directory = Path.of(replicated.directory());
            if (replicated.directory().isEmpty()) {
                continue;
            }
            // A dead mount of the product cannot be looked at.
            boolean covered = mounts.top(directory) != null;
            Path real;
            try {
                real = covered ? directory : realDirectory(directory);
            } catch (PinnedPath.UntrustedLink link) {
                findings.error(
                        replicated.source().of("dir"),
                        String.valueOf(link.getMessage()),
                        "that account could make SafeKit cover or replace any directory",
                        "if you know that link, write the real path in dir; otherwise put the directory back");
                continue;
            }
            if (real == null && Files.isSymbolicLink(directory) && !Files.exists(directory)) {
                Path target =
                        directory.resolveSibling(Files.readSymbolicLink(directory)).normalize();
                findings.error(
                        replicated.source().of("dir"),
                        "the replicated directory %s is a link to %s, which does not exist"
                                .formatted(directory, target),
                        "mounts are known by real paths",
                        "mount or create that directory, and write dir=\"%s\"".formatted(target));
                continue;
            }
            if (real == null) {
                findings.error(
                        replicated.source().of("dir"),
                        "the replicated directory %s does not exist".formatted(directory),
                        "it is created by the administrator, with the right owner and mode",
                        "mkdir -p " + Wrappers.quoted(directory.toString()));
                continue;
            }
            if (!real.equals(directory)) {
                findings.error(
                        replicated.source().of("dir"),
                        "the replicated directory %s is at %s".formatted(directory, real),
                        "its path goes through a symbolic link, and mounts are known by real paths",
                        "write dir=\"%s\"".formatted(real));
                continue;
            }
            // A running server or engine mounts its own file systems inside its image.
            boolean inUse = config.kind().runsContainers() && mounts.image(real) != null;
            List<Mount> below = inUse ? List.of() : mounts.below(real);
            if (!below.isEmpty()) {
                findings.error(
                        replicated.source().of("dir"),
                        "something is mounted below the replicated directory: "
                                + below.getFirst().point(),
                        "a replicated directory is one filesystem",
                        "replicate the mount point itself, or unmount it");
                continue;
            }
            files(findings, replicated, real);
        }
        return findings.inReadingOrder();
    }

    /** Null if no directory can be found there. */
    private static @Nullable Path realDirectory(Path directory) throws PinnedPath.UntrustedLink {
        try (PinnedPath pinned = PinnedPath.open(directory)) {
            return pinned.status().isDirectory() ? pinned.realPath() : null;
        } catch (PinnedPath.UntrustedLink link) {
            throw link;
        } catch (IOException missing) {
            return null;
        }
    }

    /** Every user of a plain directory can give a file the image's name, but not set the mark. */
    public static boolean holdsImage(PinnedPath directory) throws IOException {
        return directory.hasAttribute(Image.MARK)
                && Files.exists(directory.path().resolve(Image.FILE), LinkOption.NOFOLLOW_LINKS);
    }

    private static void images(Findings findings, ModuleConfig config) {
        Machine.Lack lack = config.images().isEmpty() ? null : lackForImages();
        if (lack != null) {
            var at = config.images().getFirst().source().of("image");
            findings.error(at, lack.what(), lack.why(), lack.howToCorrect());
        }
    }

    /** What keeps this machine from mounting images; null if nothing does. */
    public static Machine.@Nullable Lack lackForImages() {
        if (Stream.of("/usr/sbin", "/sbin")
                .noneMatch(each -> Files.isExecutable(Path.of(each, "e2fsck")))) {
            return new Machine.Lack(
                    true,
                    "e2fsck is missing",
                    "an image is checked before it is mounted",
                    "install the package e2fsprogs");
        }
        if (Files.notExists(Path.of("/dev/loop-control"))) {
            return new Machine.Lack(
                    true,
                    "this machine has no loop devices",
                    "an image is mounted through one",
                    "run modprobe loop");
        }
        return null;
    }

    /** Checks the directory's file system. If SafeKit has mounted it, that was done before. */
    private static void files(Findings findings, ReplicatedDirectory replicated, Path directory)
            throws IOException {
        Mount top = MountTable.read().top(directory);
        if (top != null && top.type().equals(FuseMount.TYPE)) {
            return;
        }
        try (PinnedPath pinned = PinnedPath.open(directory);
                LowerTree tree = LowerTree.open(pinned.path(), directory)) {
            if (!replicated.hasImage() && holdsImage(pinned)) {
                findings.error(
                        replicated.source().of("dir"),
                        "%s holds an image, but is configured without one".formatted(directory),
                        "the application would not find its files",
                        "put the attribute image back, or see images.md of the manual");
            }
            for (String subvolume : ReplicatedSubvolumes.below(replicated, tree)) {
                findings.error(
                        replicated.source().of("dir"),
                        "a btrfs subvolume is below the replicated directory: %s/%s"
                                .formatted(directory, subvolume),
                        "a subvolume is a file system of its own, like a mount",
                        "replace it with a plain directory, or replicate the subvolume itself");
            }
            SecurityLabel label = SecurityLabel.of(tree);
            if (label.isNobodys()) {
                findings.warning(
                        replicated.source().of("dir"),
                        "SELinux keeps confined services out of %s: its label is %s"
                                .formatted(directory, label.text()),
                        "MariaDB needs the type mysqld_db_t, PostgreSQL postgresql_db_t",
                        "semanage fcontext -a -t TYPE '%1$s(/.*)?' && restorecon -R %1$s"
                                .formatted(directory));
            } else if (!label.text().isEmpty() && !replicated.hasImage()) {
                label.otherTypeBelow(directory)
                        .ifPresent(other ->
                                findings.warning(
                                        replicated.source().of("dir"),
                                        "%s has files with another SELinux type, such as %s"
                                                .formatted(directory, other),
                                        "on the primary all its files have the label "
                                                + label.text()
                                                + ", which may forbid uploads or CGI programs",
                                        "replicate those directories separately, or use an image, which keeps each file's label"));
            }
        } catch (IOException refused) {
            findings.error(
                    replicated.source().of("dir"),
                    String.valueOf(refused.getMessage()),
                    "files are found by handles, which each file system writes in its own way",
                    "mount another file system at " + directory);
        }
    }

    /** Whether this node has the package systemd-container. */
    public static boolean hasNspawn() {
        return Files.isExecutable(Path.of("/usr/bin/systemd-nspawn"));
    }
}
