package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import safekit.api.CommandFailed;
import safekit.api.Problem.Code;
import safekit.core.imports.CopyList;
import safekit.core.imports.Import;
import safekit.core.imports.ImportSettings;
import safekit.core.imports.RsyncExit;
import safekit.core.imports.SshLogin;

/**
 * Copies the source's files into the image once, with rsync.
 *
 * @param isLive whether the source runs meanwhile
 */
record CopyPass(
        SourceHost host, OpenImage image, CopyList list, ImportSettings settings, boolean isLive) {
    private static final String EXCLUDES = "import/excludes";
    private static final String CHANGED = "import/changed";
    private static final long NEARLY_FULL = 256 << 20;

    /** Before version 3.5.3, rsync can stall if a file with hard links vanishes. */
    private static final Duration STALL = Duration.ofMinutes(5);

    private static final List<String> RSYNC =
            List.of(
                    "rsync",
                    "--archive",
                    "--hard-links",
                    "--acls",
                    "--xattrs",
                    "--sparse",
                    "--numeric-ids",
                    "--relative",
                    "--one-file-system",
                    "--protect-args",
                    "--modify-window=-1",
                    "--filter=-x system.*",
                    "--filter=-x security.selinux",
                    "--filter=-x trusted.safekit*",
                    "--filter=-x btrfs.*",
                    "--exclude-from=" + EXCLUDES);

    /** On return, the copy is on the disk. Returns the errors that a live pass has tolerated. */
    List<String> run(Import.Pass pass) throws IOException, CommandFailed {
        Files.writeString(
                image.file(EXCLUDES), CopyList.text(patterns().map("- "::concat).toList()));
        Long since = pass.since();
        if (since != null) {
            listChanges(since);
            var _ =
                    rsync(
                            List.of(
                                    "--ignore-times",
                                    "--ignore-missing-args",
                                    "--force",
                                    "--from0",
                                    "--files-from=" + CHANGED),
                            List.of("/"));
        }
        RsyncExit exit =
                rsync(
                        pass.copiesAll()
                                ? List.of("--delete", "--ignore-times")
                                : List.of("--delete"),
                        list.paths());
        Files.delete(image.file(EXCLUDES));
        Files.deleteIfExists(image.file(CHANGED));
        image.sync();
        return exit.lastingErrors();
    }

    /** Neither the image itself nor the source's block may get into the copy. */
    private Stream<String> patterns() {
        return Stream.concat(
                Stream.concat(list.excluded().stream(), Stream.of(settings.directory()))
                        .map(CopyList::asPattern),
                Stream.of("/etc/systemd/system/*.d/safekit-moved-*.conf"));
    }

    /** The list can be long, and its names need not be UTF-8, so it goes straight into a file. */
    private void listChanges(long since) throws IOException, CommandFailed {
        var arguments =
                new ArrayList<>(List.of("changed", settings.module(), String.valueOf(since)));
        list.paths().forEach(each -> arguments.add("+" + each));
        patterns().forEach(each -> arguments.add("-" + each));
        var command = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" <\"$0\" >" + CHANGED));
        command.add(host.scripts().resolve("source").toString());
        command.addAll(host.shell(arguments));
        image.require("the changed files of %s cannot be listed".formatted(host.name()), command);
    }

    private RsyncExit rsync(List<String> options, List<String> paths)
            throws IOException, CommandFailed {
        var command = new ArrayList<>(RSYNC);
        command.addAll(options);
        SshLogin login = host.login();
        if (login != null) {
            command.addAll(login.rsyncOptions());
        }
        paths.forEach(each -> command.add(login == null ? each : login.rsyncPath(each)));
        command.add("root/");
        OpenImage.Outcome outcome = image.run(command, STALL);
        if (outcome.code() < 0) {
            outcome = image.run(command, STALL);
        }
        int code = outcome.code();
        var exit = new RsyncExit(code, outcome.output());
        if (exit.isSuccess(isLive)) {
            return exit;
        }
        if (code < 0) {
            throw new CommandFailed(Code.TIMEOUT, "rsync cannot copy " + host.name())
                    .because(
                            "it has made no progress twice, for %d minutes"
                                    .formatted(STALL.toMinutes()));
        }
        if (image.space().freeBytes() < NEARLY_FULL || outcome.output().contains("No space left")) {
            throw new CommandFailed(
                            Code.FAILED,
                            "the image of %s or its volume is full".formatted(settings.size()))
                    .advise("repeat init with a larger --image, or another --directory");
        }
        throw new CommandFailed(
                        Code.FAILED,
                        "rsync cannot copy %s (exit code %d)".formatted(host.name(), code))
                .because(
                        outcome.output()
                                .lines()
                                .filter(line -> !line.isBlank() && !line.contains("vanished"))
                                .limit(3)
                                .map(NodeTools::printable)
                                .collect(Collectors.joining(" / ")));
    }
}
