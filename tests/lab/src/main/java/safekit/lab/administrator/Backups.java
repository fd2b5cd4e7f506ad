package safekit.lab.administrator;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import safekit.lab.host.Outcome;
import safekit.lab.notes.AcknowledgedNote;
import safekit.lab.product.Node;
import safekit.lab.product.NotesModule;
import safekit.lab.product.Pair;

/** Takes and restores the backups of one day, and records what each restore has taken back. */
final class Backups {
    /**
     * The key file of an empty restic repository with the password "lab". Its scrypt parameters are
     * the lowest possible: with those of `restic init`, each call of restic takes 0.5 s of CPU.
     */
    private static final String KEY =
            """
            {"kdf":"scrypt","N":2,"r":1,"p":1,"salt":"O4pJzKtmWMKqnFK88R6FdHEWZ2WWbje4FcRmWI\
            yP+cYYo9k21T4bSI8mlzRimEHti9kzuhFABLL9HWeLDnnfEg==","data":"92g7sI3MPvTdo7Sa50ug\
            N7k9E0uxshhp6MFRTvSWgrbGkOy1qd3mSoh4lodWkqteCl4sQinLscxC40EeU+tYDwBcGKbTYr2yJFv3\
            bbMnSTNsd89lKioLXhFpWZsfLNQv3sb3D5mdflYwb8Tt8tksJ2yJibEVypSxXrYKNZiTfiZ3MMaGWlNA\
            P4FFglaoe5RZvzjpHMCsZ6IZ0vFfmW34sw=="}
            """;

    /** The file `config` of that repository, in Base64. */
    private static final String CONFIG =
            """
            3uZ/uIf+LlY1EtZ29uKFmZHAwW11C6+39USjY2w/rgPmlwrZkaDJa8kZb7p55zgLS7VUovmYJzAj/9Lr\
            bB+I+aWhumZbBQbgm+9KHnQsPRKEXf3rg97iDEN/u/ouySQcbMwUP0TbYtO/Pp5CLFbiAMt/2WQj79qS\
            RO10mdlgCAI1UXXhjhdsXcidVMQ2Y8iLNyU684VDv3p2wpc=
            """;

    private static final String SET_UP =
            """
            mkdir "$1"
            (cd "$1"; mkdir keys data index locks snapshots
             printf %s "$2" >key; mv key keys/$(sha256sum key | cut -c 1-64)
             printf %s "$3" | base64 -d >config)
            RESTIC_PASSWORD=lab safekit/safekit backup set "$1" -m "$4" --schedule '0 0 29 2 *' \\
                --keep-daily 1 --keep-weekly 1 --keep-monthly 1
            """;

    private static final Pattern TAKEN = Pattern.compile("Backup (\\p{XDigit}{8}) of");

    /** Times are those of System.nanoTime. */
    private record Backup(String id, long begun) {}

    /** From the beginning of a backup to the end of its restore. */
    private record Rollback(long from, long until) {}

    private final Data data;
    private final Writers writers;
    private final List<Rollback> rollbacks = new ArrayList<>();
    private final StringBuilder keptNotes = new StringBuilder();
    private @Nullable Backup latest;

    Backups(Data data, Writers writers) {
        this.data = data;
        this.writers = writers;
    }

    /** Gives the module a repository in the lab's directory, which both hosts see. */
    static void setUp(Pair pair) {
        Path repository = pair.node1().host().disk().resolveSibling("repository");
        pair.node1()
                .host()
                .exec("sh", "-ec", SET_UP, "set-up", "" + repository, KEY, CONFIG, NotesModule.NAME)
                .orThrow();
    }

    boolean exist() {
        return latest != null;
    }

    /** Takes a backup. It is refused without a secondary. */
    Outcome take(Node node) {
        long begun = System.nanoTime();
        Outcome outcome = node.attempt("backup", "now");
        Matcher taken = TAKEN.matcher(outcome.out());
        if (taken.find()) {
            latest = new Backup(taken.group(1), begun);
        }
        return outcome;
    }

    /** Restores the latest backup into the module, then reads and deletes the previous data. */
    Outcome restore(Node primary) {
        Backup backup = Objects.requireNonNull(latest);
        return restore(primary, "backup restore " + backup.id(), backup.begun());
    }

    /** The same with any command that restores data which is no older than {@code begun}. */
    Outcome restore(Node primary, String command, long begun) {
        String newer = "replicated/newer-than-%s-1".formatted(begun);
        Outcome _ = primary.sh(": >" + newer);
        Outcome restored =
                primary.sh("safekit/safekit %s --yes -m %s".formatted(command, NotesModule.NAME));
        for (String kept :
                primary.sh("ls -d safekit-restore-*/replaced$PWD/replicated")
                        .out()
                        .lines()
                        .toList()) {
            rollbacks.add(new Rollback(begun, System.nanoTime()));
            keptNotes.append(data.notesOfCopy(primary, kept));
            writers.excuse(data.filesOfCopy(primary, kept));
        }
        primary.sh("rm -rf safekit-restore-* && sync -f .").orThrow();
        if (restored.succeeded() && primary.sh("test -e " + newer).succeeded()) {
            throw new AssertionError(
                    "a file that is newer than the backup has survived its restore");
        }
        return restored;
    }

    /** Whether a restore may have removed this note from the service. */
    boolean tookBack(AcknowledgedNote note) {
        return rollbacks.stream()
                .anyMatch(one ->
                        one.from() <= note.answeredNanos() && note.sentNanos() <= one.until());
    }

    /** The notes in the previous data that the restores have kept. */
    String keptNotes() {
        return keptNotes.toString();
    }
}
