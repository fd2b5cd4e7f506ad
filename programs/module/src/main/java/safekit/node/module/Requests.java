package safekit.node.module;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import safekit.core.base.DisplayState;
import safekit.core.base.ModuleState;
import safekit.core.config.module.ModuleConfig;
import safekit.core.diagnostics.message.Message;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCodec;
import safekit.core.ha.failover.ResourceLimit;
import safekit.core.ha.failover.Resources;
import safekit.core.ha.maintenance.Directive;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.core.protocol.local.Refusal;
import safekit.linux.concurrent.Interrupts;
import safekit.node.module.replication.Replication;
import safekit.node.module.report.ResourceBoard;
import safekit.node.order.ModuleCommandCodec;
import safekit.node.order.ReplicaWords;
import safekit.node.setup.ActiveConfig;
import safekit.node.store.UserSetting;

/**
 * Answers the requests that safeadmin sends to a running module. The event loop gives each answer,
 * so an answer also shows that the thread lives.
 */
final class Requests {
    private static final long TIMEOUT_MILLIS = 30_000;

    private final ModuleProcess module;
    private final ModuleParts parts;

    /**
     * An answer.
     *
     * @param stream 1 for standard output, 2 for standard error
     * @param text begins with {@code Error: } when the request failed
     * @param code exit code
     */
    record Answer(int stream, String text, int code) {
        static Answer ok(String text) {
            return new Answer(1, text, 0);
        }

        static Answer error(String text) {
            return new Answer(2, "Error: " + text + "\n", 1);
        }

        /** Success when {@code error} is empty, else a failure with this reason. */
        static Answer of(String error) {
            return error.isEmpty() ? ok("") : error(error);
        }
    }

    Requests(ModuleProcess module) {
        this.module = module;
        parts = module.parts();
    }

    /** Answers a request. Waits for the event loop, but not for ever. */
    Answer answer(List<String> words) {
        if (words.equals(List.of("refresh"))) {
            parts.problems().refresh();
            return Answer.ok("");
        }
        if (!words.isEmpty() && ReplicaWords.VERBS.contains(words.getFirst())) {
            // These may wait for a disk, which the event loop must not.
            var answer = new CompletableFuture<Answer>();
            module.ask(words, answer::complete);
            return answer.join();
        }
        return words.equals(List.of("config"))
                ? config()
                : inEventLoop(answer -> act(words, answer));
    }

    private Answer inEventLoop(Consumer<CompletableFuture<Answer>> action) {
        var answer = new CompletableFuture<Answer>();
        parts.post(() -> action.accept(answer));
        return Interrupts.orElse(() -> await(answer), Answer.error("the module ends"));
    }

    private static Answer await(CompletableFuture<Answer> answer) throws InterruptedException {
        try {
            return answer.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return Answer.error("the module does not answer");
        } catch (ExecutionException e) {
            return Answer.error(String.valueOf(e.getCause()));
        }
    }

    private void act(List<String> words, CompletableFuture<Answer> answer) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        try {
            switch (verb) {
                case ModuleCommandCodec.VERB -> submitCommand(words, answer);
                case "pulse" -> {
                    if (words.size() > 1) { // Commands ask too, and know nothing of the cluster.
                        module.onClusterView(ClusterView.of(words));
                    }
                    answer.complete(Answer.ok(pulseReply()));
                }
                case "cluster" -> module.cluster().read(why -> answer.complete(Answer.of(why)));
                case "failed-starts" ->
                        answer.complete(
                                Answer.ok(
                                        parts.scripts().failedStarts().stream()
                                                .map(each -> ProblemCodec.print(each) + "\n")
                                                .collect(Collectors.joining())));
                case "state" -> answer.complete(Answer.ok(parts.board().print()));
                case "get" -> answer.complete(value(parts.board(), word(words, 1)));
                case "set" -> answer.complete(set(words));
                case "printi" -> answer.complete(print(Message.PRINT_INFO, word(words, 1)));
                case "printe" -> answer.complete(print(Message.PRINT_EVENT, word(words, 1)));
                case UserSetting.CHECKER -> answer.complete(switched(verb, word(words, 1)));
                case UserSetting.BOOT -> {
                    show(parts, verb, word(words, 1));
                    answer.complete(Answer.ok(""));
                }
                case UserSetting.ERRD -> answer.complete(processes(words));
                case MaintenanceMode.NAME -> answer.complete(maintenance(word(words, 1)));
                case "loop" -> answer.complete(loop(word(words, 1)));
                default -> module.ask(words, answer::complete);
            }
        } catch (IllegalArgumentException e) {
            answer.complete(Answer.error(String.valueOf(e.getMessage())));
        }
    }

    /** A line with the state, a line with the condition, and a line for each open problem. */
    private String pulseReply() {
        var text = new StringBuilder(module.pulse());
        text.append(parts.recovery().servesClients() ? "" : " failing");
        text.append(" cluster=").append(Long.toHexString(module.cluster().newestUsableId()));
        text.append(" epoch=").append(parts.windows().startEpoch()).append('\n');
        text.append(module.condition().print()).append('\n');
        for (Problem problem : parts.recovery().withFailedStart(parts.problems().all())) {
            text.append(ProblemCodec.print(problem)).append('\n');
        }
        return text.toString();
    }

    /** The answer to a request that no module understands. */
    static Answer unknown(List<String> words) {
        return Answer.error("unknown verb '" + (words.isEmpty() ? "" : words.getFirst()) + "'");
    }

    static String word(List<String> words, int index) {
        if (words.size() <= index) {
            throw new IllegalArgumentException("the command " + words + " needs more arguments");
        }
        return words.get(index);
    }

    private void submitCommand(List<String> words, CompletableFuture<Answer> answer) {
        ModuleCommand command = ModuleCommandCodec.read(words);
        module.executor().submit(command, error -> answer.complete(Answer.of(error)));
    }

    /** The answer to a question for the value of a resource. */
    static Answer value(ResourceBoard board, String name) {
        String value = board.value(name);
        return value.isEmpty()
                ? Answer.error(Refusal.UNKNOWN_RESOURCE.of(name))
                : Answer.ok(value + "\n");
    }

    private Answer set(List<String> words) {
        String name = word(words, 1);
        String value = word(words, 2);
        String identity = word(words, 3);
        String logOption = word(words, 4);
        if (!ResourceLimit.admits(parts.board().snapshot().local().keySet(), name)) {
            return Answer.error(ResourceLimit.refusal(parts.home().name()));
        }
        parts.board().assign(name, value, identity);
        module.assigned(name, value);
        boolean log =
                logOption.equals("yes")
                        || (logOption.equals("default") && ResourceBoard.isLoggedByDefault(name));
        if (log) {
            boolean checked = value.equals(Resources.UP) || value.equals(Resources.DOWN);
            parts.journal()
                    .write(
                            checked
                                    ? ResourceBoard.checked(name, value, identity)
                                    : Message.RESOURCE_SET.line(name, value, identity));
        }
        return Answer.ok("");
    }

    private Answer print(Message message, String text) {
        parts.journal().write(message.line(text));
        return Answer.ok("");
    }

    /** Applies the active configuration. It is read outside the event loop, as DNS may be slow. */
    private Answer config() {
        try {
            ModuleConfig next = ActiveConfig.complete(parts.home());
            parts.readScripts();
            Replication.Move change = module.prepare(next);
            return inEventLoop(answer -> answer.complete(applyConfiguration(change)));
        } catch (IOException unusable) {
            return Answer.error(String.valueOf(unusable.getMessage()));
        }
    }

    private Answer applyConfiguration(Replication.Move change) {
        DisplayState shown = module.executor().shown();
        if (shown.state() == ModuleState.STOP || !module.executor().settled()) {
            return Answer.error(
                    "the module is %s and is running scripts: try again when they finish"
                            .formatted(shown));
        }
        try {
            change.make();
            return Answer.ok("");
        } catch (IOException unusable) {
            return Answer.error(String.valueOf(unusable.getMessage()));
        }
    }

    /** Applies a switch that safeadmin has stored, and schedules the {@code update} script. */
    private Answer switched(String name, String value) {
        show(parts, name, value);
        parts.windows().show();
        parts.updateSoon();
        return Answer.ok("");
    }

    /** Applies a directive of planned maintenance, and answers with what the module observes. */
    private Answer maintenance(String directive) {
        if (parts.apply(Directive.parse(directive))) {
            module.maintenanceChanged();
        }
        return Answer.ok(parts.observe(module.executor().shown()).print() + "\n");
    }

    private Answer processes(List<String> words) {
        String what = word(words, 1);
        return switch (what) {
            case "list" -> Answer.ok(parts.processes().describe());
            case "enable", "disable" -> {
                String name = word(words, 2);
                parts.processes().enable(name, what.equals("enable"));
                Set<String> known = parts.processes().classes();
                yield known.contains(name)
                        ? Answer.ok("")
                        : new Answer(
                                2,
                                "Note: no monitored process has the class %s, only %s%n"
                                        .formatted(name, known),
                                0);
            }
            default -> switched(UserSetting.ERRD, what);
        };
    }

    /** Shows the new position of a switch in its resource and in the log. */
    static void show(ModuleParts parts, String name, String value) {
        if (!value.equals("on") && !value.equals("off")) {
            throw new IllegalArgumentException(name + " must be on or off, found: " + value);
        }
        parts.board().set("usersetting." + name, value, "safekit");
        parts.journal().write(Message.RESOURCE_SET.line("usersetting." + name, value, "safekit"));
    }

    private Answer loop(String action) {
        boolean good =
                switch (action) {
                    case "inc" -> parts.maxLoop().increment();
                    case "check" -> !parts.maxLoop().limitReached();
                    case "reset" -> {
                        parts.maxLoop().reset();
                        parts.recovery().reset();
                        yield true;
                    }
                    default ->
                            throw new IllegalArgumentException(
                                    "expected inc, reset or check, found: " + action);
                };
        String storeError = parts.maxLoop().storeError();
        return storeError.isEmpty() ? new Answer(1, "", good ? 0 : 1) : Answer.error(storeError);
    }
}
