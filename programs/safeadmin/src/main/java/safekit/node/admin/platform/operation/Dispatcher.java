package safekit.node.admin.platform.operation;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import safekit.api.Access;
import safekit.api.Arguments;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Trait;
import safekit.api.Problem;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.api.Role;
import safekit.api.catalog.Catalog;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.clock.SystemZone;
import safekit.linux.concurrent.Threads;
import safekit.node.admin.platform.job.Job;
import safekit.node.admin.platform.job.Jobs;
import safekit.node.admin.platform.proxy.Records;
import safekit.node.local.Answer;
import safekit.node.local.CommandGuard;

/** Authorizes, forwards, audits and runs the operation of each request. Thread-safe. */
public final class Dispatcher {
    private static final System.Logger LOG = System.getLogger(Dispatcher.class.getName());

    /** Each job has a thread, and a detached one does not hold a connection. */
    private static final int MAX_WEB_JOBS = 32;

    private final Handlers handlers;
    private final Jobs jobs;
    private final Forwarder forwarder;
    private final CommandAudit audit;
    private final Runnable changed;

    /** Runs a call on the nodes that its {@code -H} option names. */
    @FunctionalInterface
    public interface Forwarder {
        /** Relays the nodes' answers, and returns the highest of their exit codes. */
        int forward(Call call, Answer answer) throws IOException, CommandFailed;
    }

    /**
     * @param changed is run after each audited operation
     */
    public Dispatcher(
            Handlers handlers, Jobs jobs, Forwarder forwarder, Records records, Runnable changed) {
        this.handlers = handlers;
        this.jobs = jobs;
        this.forwarder = forwarder;
        this.audit = new CommandAudit(records);
        this.changed = changed;
    }

    /** Answers callers that have the role Admin by the way they have connected. */
    public Answer.Handler entry(Caller.Origin origin) {
        return (request, answer) -> {
            answer.acknowledge();
            return dispatch(new Caller(answer.peer(), Role.ADMIN, origin), request, answer);
        };
    }

    /**
     * Answers a restricted node. It has the role Monitor, except for the requests that a feature
     * admits. Its user, directory and environment are ignored.
     */
    public Answer.Handler restrictedEntry(String node) {
        return (request, answer) -> {
            answer.acknowledge();
            Role role = isAdmitted(node, request) ? Role.ADMIN : Role.MONITOR;
            return dispatch(
                    new Caller(node, role, Caller.Origin.RESTRICTED),
                    new Request(node, "/", Map.of(), request.arguments()),
                    answer);
        };
    }

    private boolean isAdmitted(String node, Request request) {
        try {
            return handlers.admits(node, parse(request.arguments()));
        } catch (CommandFailed _) {
            return false; // The request is then refused with a reason.
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "cannot check a request of {0}: {1}", node, e);
            return false;
        }
    }

    /** Answers a request and returns its exit code. */
    public int dispatch(Caller connected, Request request, Answer answer) {
        SystemZone.refresh();
        Arguments<?> arguments;
        try {
            arguments = parse(request.arguments());
        } catch (CommandFailed unreadable) {
            answer.error("Error: " + unreadable.sentence());
            return unreadable.exitCode();
        }
        Caller caller = connected.limitedTo(Role.valueOf(arguments.get(Common.CALLER_ROLE)));
        var response = new Response(answer, arguments);
        var call =
                new Call(arguments, caller, request.directory(), request.environment(), response);
        try {
            Access.check(caller, arguments);
        } catch (CommandFailed refused) {
            return refuse(caller, arguments, answer, refused);
        }
        if (caller.origin() == Caller.Origin.LOCAL && !call.text(Common.IDENTITY).isEmpty()) {
            call.warnIgnored("with -i", Common.USER);
        }
        if (call.has(Common.NODES) && !call.operation().is(Trait.COORDINATES_NODES)) {
            return forward(call, answer, response);
        }
        return runHere(call, response);
    }

    /** Answers a request in a child process, whose parent has authorized and audited it. */
    public static int runDelegated(Handlers handlers, Request request, Answer answer) {
        Arguments<?> arguments;
        try {
            arguments = parse(request.arguments());
        } catch (CommandFailed unreadable) {
            answer.error("Error: " + unreadable.sentence());
            return unreadable.exitCode();
        }
        var caller = new Caller(request.user(), Role.ADMIN, Caller.Origin.LOCAL);
        var response = new Response(answer, arguments);
        var call = new Call(arguments, caller, request.directory(), Map.of(), response);
        return run(handlers, call, response);
    }

    /** Answers with the failure, and logs it if the operation is audited. */
    public int refuse(Caller caller, Arguments<?> arguments, Answer answer, CommandFailed why) {
        // The log must name the real caller, not one that the refused request claims to be.
        Arguments<?> plain =
                arguments
                        .with(Common.USER, null)
                        .with(Common.IDENTITY, null)
                        .with(Common.PID, null);
        var response = new Response(answer, arguments);
        return audited(
                new Call(plain, caller, "/", Map.of(), response), () -> response.failure(why));
    }

    private int runHere(Call call, Response response) {
        boolean isJob = call.operation().isJob() && !isDryRun(call);
        try {
            if (call.operation().kind() == Operation.Kind.ACTION) {
                attempt(call, () -> admitted(call, isJob));
            }
        } catch (CommandFailed refused) {
            return audited(call, () -> response.failure(refused));
        }
        if (!isJob) {
            return audited(call, () -> run(handlers, call, response));
        }
        Job job = jobs.start(call.operation().name(), call.arguments().moduleName(), call.author());
        if (call.has(Common.DETACH)) {
            int code = response.result(job.report());
            inBackground(job, () -> audited(call, () -> runJob(call, job, null)));
            return code;
        }
        return audited(call, () -> runJob(call, job, response));
    }

    private Call admitted(Call call, boolean isJob) throws IOException, CommandFailed {
        if (isJob && call.caller().isWebUser() && runningWebJobs() >= MAX_WEB_JOBS) {
            throw new CommandFailed(Code.BUSY, "too many actions of network clients are running")
                    .advise("%s shows them", "safekit job list");
        }
        handlers.checkPrecondition(call);
        return call;
    }

    private long runningWebJobs() {
        return jobs.list().stream()
                .filter(job -> job.ended() == null && job.author().contains(Caller.AT_WEB))
                .count();
    }

    private static Arguments<?> parse(List<String> words) throws CommandFailed {
        if (words.isEmpty()) {
            throw CommandFailed.invalid("the request holds no command");
        }
        Operation<?> operation = Catalog.find(words.getFirst());
        if (operation == null) {
            throw Handlers.unavailable(words.getFirst());
        }
        return Arguments.parse(operation, words.subList(1, words.size()));
    }

    /** Each node audits and runs its own part. */
    private int forward(Call call, Answer answer, Response response) {
        try {
            return attempt(
                    call,
                    () -> {
                        handlers.checkForwarding(call);
                        return forwarder.forward(call, answer);
                    });
        } catch (CommandFailed failed) {
            return response.failure(failed);
        }
    }

    private static boolean isDryRun(Call call) {
        return call.operation().hasDryRun() && call.has(Common.DRY_RUN);
    }

    private int audited(Call call, IntSupplier command) {
        if (!call.operation().isAudited() || isDryRun(call)) {
            return command.getAsInt();
        }
        int code = audit.run(call, command);
        changed.run();
        return code;
    }

    private static int run(Handlers handlers, Call call, Response response) {
        try {
            return attempt(
                    call,
                    () -> {
                        Result result = handlers.run(call, response::result);
                        return call.operation().kind() == Operation.Kind.STREAM
                                ? 0
                                : response.result(result);
                    });
        } catch (CommandFailed failed) {
            return response.failure(failed);
        }
    }

    /**
     * @param response null if nobody waits for the job
     */
    private int runJob(Call outside, Job job, @Nullable Response response) {
        job.attach(response);
        Call call = outside.reportingTo(job);
        Result result;
        try {
            result = attempt(call, () -> handlers.run(call, _ -> {}));
        } catch (CommandFailed failed) {
            job.fail(failed.problem());
            return response == null ? failed.exitCode() : response.failure(failed);
        }
        Handler.Action followUp = call.followUp();
        if (followUp == null) {
            job.complete(result);
        } else {
            job.attach(null);
            inBackground(job, () -> follow(call, job, followUp, result));
        }
        return response == null ? result.exitCode() : response.result(result);
    }

    private static void follow(Call call, Job job, Handler.Action followUp, Result result) {
        try {
            job.complete(
                    attempt(
                            call,
                            () -> {
                                followUp.run(call);
                                return result;
                            }));
        } catch (CommandFailed failed) {
            job.fail(failed.problem());
        }
    }

    private static void inBackground(Job job, Runnable work) {
        try {
            Threads.start("job " + job.summary().id(), work::run);
        } catch (OutOfMemoryError noThread) {
            job.fail(Problem.of(Code.BUSY, "safeadmin cannot start another thread"));
        }
    }

    private interface Work<T> {
        T run() throws IOException, CommandFailed;
    }

    /** Turns every way in which the work can fail into a problem. */
    private static <T> T attempt(Call call, Work<T> work) throws CommandFailed {
        try {
            return work.run();
        } catch (IOException e) {
            throw new CommandFailed(Code.FAILED, describe(e));
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError bug) {
            throw CommandGuard.failure(call.operation().name(), bug);
        }
    }

    /** The message of a file system exception is often only the name of the file. */
    private static String describe(IOException e) {
        String message = e.getMessage();
        if (message == null) {
            return e.toString();
        }
        return e instanceof FileSystemException
                ? e.getClass().getSimpleName() + ": " + message
                : message;
    }
}
