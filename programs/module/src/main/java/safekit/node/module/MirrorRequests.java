package safekit.node.module;

import static safekit.node.module.Requests.word;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import safekit.core.ha.generation.SyncPolicy;
import safekit.core.ha.mirror.Event;
import safekit.core.ha.mirror.TakeoverForecast;
import safekit.linux.concurrent.Threads;
import safekit.node.module.Requests.Answer;
import safekit.node.module.replication.BackupCommand;
import safekit.node.module.replication.DataAnswer;
import safekit.node.module.replication.DataQuestion;
import safekit.node.module.replication.Replication;
import safekit.node.order.BackupRequests;
import safekit.node.order.HistoryWords;
import safekit.node.order.ReplicaWords;

/** Answers safeadmin's requests that are specific to mirrors: data, backups and failover. */
final class MirrorRequests {
    private final MirrorEffectExecutor executor;
    private final Replication replication;
    private final ModuleParts parts;
    private final ModuleLoop<Event> loop;
    private volatile @Nullable BackupCommand backup;

    MirrorRequests(
            MirrorEffectExecutor executor,
            Replication replication,
            ModuleParts parts,
            ModuleLoop<Event> loop) {
        this.executor = executor;
        this.replication = replication;
        this.parts = parts;
        this.loop = loop;
    }

    void answer(List<String> words, Consumer<Answer> answer) {
        switch (words.isEmpty() ? "" : words.getFirst()) {
            case "policy" -> policy(words, answer);
            case "data" -> answer.accept(data(words));
            case "data-page" -> answer.accept(page(words));
            case "failover" -> answer.accept(failover(word(words, 1)));
            case BackupRequests.BEGIN ->
                    answer.accept(beginBackup(BackupRequests.Begin.parse(words)));
            case BackupRequests.UNREAD ->
                    answer.accept(
                            Answer.ok(
                                    backup == null
                                            ? ""
                                            : backup.unread().stream()
                                                    .map(Path::toString)
                                                    .collect(Collectors.joining(", "))));
            case BackupRequests.SPOOLED ->
                    answer.accept(Answer.ok(backup == null ? "" : backup.spooledFor()));
            case BackupRequests.STATE ->
                    answer.accept(backupState(Integer.parseInt(word(words, 1))));
            case ReplicaWords.FEED,
                    ReplicaWords.OFF,
                    ReplicaWords.STATUS,
                    ReplicaWords.FLUSH_AT_STOP ->
                    answer.accept(replica(words));
            case HistoryWords.HISTORY -> answer.accept(history(words));
            default -> answer.accept(Requests.unknown(words));
        }
    }

    private Answer replica(List<String> words) {
        try {
            return Answer.ok(replication.replica(words));
        } catch (IOException e) {
            return Answer.error(String.valueOf(e.getMessage()));
        }
    }

    private Answer history(List<String> words) {
        try {
            return Answer.ok(replication.history(words.subList(1, words.size())));
        } catch (IOException e) {
            return Answer.error(String.valueOf(e.getMessage()));
        }
    }

    private Answer beginBackup(BackupRequests.Begin request) {
        String obstacle = TakeoverForecast.backupObstacle(executor.state());
        if (!obstacle.isEmpty()) {
            return Answer.error(obstacle);
        }
        try {
            var command = new BackupCommand(request, replication, parts.home());
            boolean isFirst = backup == null;
            backup = command;
            if (isFirst) {
                parts.problems()
                        .addSource(
                                "the backup",
                                () -> Objects.requireNonNull(backup).problems(parts.home().name()));
            }
            Threads.start("backup", () -> command.watch(executor::state));
            parts.problems().refreshSoon();
            return Answer.ok("");
        } catch (IOException refused) {
            return Answer.error(String.valueOf(refused.getMessage()));
        }
    }

    private Answer backupState(int id) {
        BackupCommand command = backup;
        if (command == null || command.id() != id) {
            return Answer.error("the module was restarted, or the command was interrupted");
        }
        BackupRequests.State state = command.state();
        if (state == BackupRequests.State.ENDED) {
            parts.problems().refreshSoon();
            if (!command.failure().isEmpty()) {
                return Answer.error(command.failure());
            }
        }
        return Answer.ok(state.name());
    }

    /** Begins to find the answer to a {@link DataQuestion}. {@link #page} returns it. */
    private Answer data(List<String> words) {
        var question = DataQuestion.valueOf(word(words, 1));
        String shown = executor.state().shown().state().name();
        String wanted = question == DataQuestion.RFSDIFF ? "ALONE" : "SECOND";
        if (!shown.equals(wanted)) {
            return Answer.error("this works on %s, the module is %s".formatted(wanted, shown));
        }
        String why = replication.begin(question);
        return why.isEmpty() ? Answer.ok("") : Answer.error(why);
    }

    /** Returns a page of the answer. Its first line is {@code more} or the exit code. */
    private Answer page(List<String> words) {
        var question = DataQuestion.valueOf(word(words, 1));
        DataAnswer page = replication.answer(question, Integer.parseInt(word(words, 2)));
        var text = new StringBuilder(page.done() ? "" + page.code() : "more").append('\n');
        page.lines().forEach(line -> text.append(line).append('\n'));
        return Answer.ok(text.toString());
    }

    /**
     * Passes on an administrator's choice of how the next resync copies. The words are its kind,
     * the name of the backup, and 1 when the backup is checked.
     */
    private void policy(List<String> words, Consumer<Answer> answer) {
        executor.policy(
                SyncPolicy.Kind.valueOf(word(words, 1)),
                word(words, 2),
                word(words, 3).equals("1"),
                error -> answer.accept(Answer.of(error)));
    }

    /** Switches failover. safeadmin stores the switch and gives it to each process. */
    private Answer failover(String value) {
        Requests.show(parts, "failover", value);
        applySwitches();
        parts.updateSoon();
        return Answer.ok("");
    }

    /** Tells the state machine what the failover switch and planned maintenance allow. */
    void applySwitches() {
        boolean on = parts.failoverOn();

        loop.raise(now -> new Event.FailoverSet(now, on));
        executor.applyRoleHold();
    }
}
