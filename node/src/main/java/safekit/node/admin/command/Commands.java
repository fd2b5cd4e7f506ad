package safekit.node.admin.command;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import safekit.api.CommandFailed;
import safekit.core.local.LocalMessage.Request;
import safekit.node.admin.operation.Dispatcher;
import safekit.node.local.Answer;
import safekit.node.local.CommandGuard;

/**
 * Finds for each request the command that answers it. Commands that change something are written to
 * the command log. Thread-safe.
 */
public final class Commands implements Answer.Handler {
    /** The commands that coordinate several nodes. They reach this class only as their steps. */
    private static final Set<String> COORDINATING = Set.of("-G", "cluster join", "init");

    private final Map<String, Verb> verbs = new TreeMap<>();
    private final Set<String> modifying = new TreeSet<>();
    private final Dispatcher audit;
    private final Runnable modified;

    /**
     * @param modified is run after each command that changes something
     */
    public Commands(Dispatcher dispatcher, Runnable modified) {
        this.modified = modified;
        this.audit = dispatcher;
    }

    /** A command with an exit code of its own. */
    @FunctionalInterface
    interface Verb {
        /** Does the work and returns the exit code. */
        int run(Invocation call, Answer answer) throws IOException, CommandFailed;
    }

    /** A command that either succeeds or fails. */
    @FunctionalInterface
    interface Act {
        void run(Invocation call, Answer answer) throws IOException, CommandFailed;
    }

    /** Adds a command that changes nothing and has exit codes of its own. */
    void query(String name, Verb verb) {
        verbs.put(name, verb);
    }

    /** Adds a command that changes nothing. */
    void look(String name, Act act) {
        verbs.put(name, succeeding(act));
    }

    /** Adds a command that changes something; the command log tells its beginning and its end. */
    void modify(String name, Act act) {
        modifyWithCode(name, succeeding(act));
    }

    /** Adds a command that changes something and has exit codes of its own. */
    void modifyWithCode(String name, Verb verb) {
        verbs.put(name, verb);
        modifying.add(name);
    }

    /** Lets a command that was added before run only if the check does not fail. */
    void guard(String name, Act check) {
        Verb verb = verbs.get(name);
        if (verb == null) {
            return;
        }
        verbs.put(
                name,
                (call, answer) -> {
                    check.run(call, answer);
                    return verb.run(call, answer);
                });
    }

    /** Runs a command for a module as a step of another command. Fails unless it succeeds. */
    void run(String name, String module, Invocation caller, Answer answer)
            throws IOException, CommandFailed {
        Request step =
                Request.of(caller.peer(), name, "module=" + module, "user=" + caller.author());
        Verb verb = Objects.requireNonNull(verbs.get(name), name);
        if (verb.run(Invocation.of(step, caller.peer()), answer) != 0) {
            throw new CommandFailed("safekit %s -m %s failed".formatted(name, module));
        }
    }

    @Override
    public int answer(Request request, Answer answer) throws IOException {
        answer.acknowledge();
        try {
            Invocation call = Invocation.of(request, answer.peer());
            Verb verb = verbs.get(call.verb());
            if (verb == null) {
                throw new CommandFailed(call.verb() + " is not available in this version");
            }
            return modifying.contains(call.verb())
                    ? logged(verb, call, answer)
                    : run(verb, call, answer);
        } catch (CommandFailed e) {
            answer.error("Error: " + e.sentence());
            return 1;
        }
    }

    /** Wraps the handler of local requests, so that each coordinating command is logged as one. */
    public Answer.Handler audited(Answer.Handler local) {
        return (request, answer) -> {
            List<String> words = request.arguments();
            if (words.isEmpty()
                    || !COORDINATING.contains(words.getFirst())
                    || words.contains("check=on")) { // init only checks an answer.
                return local.answer(request, answer);
            }
            answer.acknowledge();
            try {
                return audit.auditOld(request, answer, () -> guarded(local, request, answer));
            } catch (CommandFailed e) {
                answer.error("Error: " + e.sentence());
                return 1;
            }
        };
    }

    private static int guarded(Answer.Handler handler, Request request, Answer answer) {
        try {
            return CommandGuard.answer(handler, request, answer);
        } catch (IOException e) {
            answer.error("Error: " + e);
            return 1;
        }
    }

    private int logged(Verb verb, Invocation call, Answer answer)
            throws IOException, CommandFailed {
        int code =
                audit.auditOld(
                        call.request(),
                        answer,
                        () ->
                                guarded(
                                        (_, _) -> attempt(verb, call, answer),
                                        call.request(),
                                        answer));
        modified.run();
        return code;
    }

    private static int run(Verb verb, Invocation call, Answer answer) throws IOException {
        return CommandGuard.answer((_, _) -> attempt(verb, call, answer), call.request(), answer);
    }

    private static int attempt(Verb verb, Invocation call, Answer answer) {
        try {
            return verb.run(call, answer);
        } catch (CommandFailed e) {
            answer.error("Error: " + e.sentence());
        } catch (IOException e) {
            answer.error("Error: " + (e.getMessage() == null ? e : describe(e)));
        }
        return 1;
    }

    /**
     * Describes an error. Those of Java's file system often have only the file's name as message.
     */
    private static String describe(IOException e) {
        boolean onlyName = e instanceof FileSystemException;
        return onlyName
                ? e.getClass().getSimpleName() + ": " + e.getMessage()
                : "" + e.getMessage();
    }

    private static Verb succeeding(Act act) {
        return (call, answer) -> {
            act.run(call, answer);
            return 0;
        };
    }
}
