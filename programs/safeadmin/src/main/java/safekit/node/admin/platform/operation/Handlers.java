package safekit.node.admin.platform.operation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import safekit.api.Arguments;
import safekit.api.Changed;
import safekit.api.CommandFailed;
import safekit.api.Done;
import safekit.api.Operation;
import safekit.api.Problem.Code;
import safekit.api.Result;
import safekit.api.catalog.Catalog;
import safekit.core.base.Check;

/** The handler of each operation. All are registered before the first request arrives. */
public final class Handlers {
    private final Map<String, Entry> entries = new HashMap<>();
    private final Map<String, List<Handler.Action>> guards = new HashMap<>();
    private final Map<String, Handler.Action> forwardingGuards = new HashMap<>();
    private final List<Handler.Action> preconditions = new ArrayList<>();

    private final Map<String, Admission> admissions = new HashMap<>();

    /**
     * Decides whether a restricted node may send a request that needs more than the role Monitor.
     */
    public interface Admission {
        boolean admits(String node, Arguments<?> request) throws IOException;
    }

    /** A handler of any kind. A stream emits its items and returns {@link Done}. */
    private interface Entry {
        Result run(Call call, Consumer<Result> items) throws IOException, CommandFailed;
    }

    public <R extends Result> void add(Operation<R> operation, Handler<R> handler) {
        Check.that(operation.kind() != Operation.Kind.STREAM, "a stream needs addStream");
        put(operation, (call, _) -> handler.run(call));
    }

    public void addAction(Operation<Done> operation, Handler.Action handler) {
        add(
                operation,
                call -> {
                    handler.run(call);
                    return new Done();
                });
    }

    public void addChange(Operation<Changed> operation, Handler.Action handler) {
        add(
                operation,
                call -> {
                    handler.run(call);
                    return new Changed(call.warnings());
                });
    }

    public <R extends Result> void addStream(Operation<R> operation, Handler.Stream<R> handler) {
        Check.that(operation.kind() == Operation.Kind.STREAM, "only a stream emits items");
        put(
                operation,
                (call, items) -> {
                    handler.run(call, items::accept);
                    return new Done();
                });
    }

    private void put(Operation<?> operation, Entry entry) {
        Check.that(entries.put(operation.name(), entry) == null, "an operation has one handler");
    }

    /** Lets an operation run only if this check does not fail. */
    public void guard(Operation<?> operation, Handler.Action check) {
        guards.computeIfAbsent(operation.name(), _ -> new ArrayList<>()).add(check);
    }

    /** Lets an operation be forwarded to other nodes only if this check does not fail. */
    public void guardForwarding(Operation<?> operation, Handler.Action check) {
        forwardingGuards.put(operation.name(), check);
    }

    /** Opens an operation to the restricted nodes that pass this check. */
    public void admitRestricted(Operation<?> operation, Admission check) {
        Check.that(
                admissions.put(operation.name(), check) == null, "an operation has one admission");
    }

    boolean admits(String node, Arguments<?> request) throws IOException {
        Admission check = admissions.get(request.operation().name());
        return check != null && check.admits(node, request);
    }

    /** Adds a check that each requested action must pass before its job starts. */
    public void addPrecondition(Handler.Action check) {
        preconditions.add(check);
    }

    void checkPrecondition(Call call) throws IOException, CommandFailed {
        for (Handler.Action check : preconditions) {
            check.run(call);
        }
    }

    void checkForwarding(Call call) throws IOException, CommandFailed {
        forwardingGuards.getOrDefault(call.operation().name(), _ -> {}).run(call);
    }

    /** Fails unless every operation of the catalog that safeadmin must run has a handler. */
    public void requireComplete() {
        for (Operation<?> each : Catalog.all()) {
            if (!each.is(Operation.Trait.CLIENT_SIDE) && !entries.containsKey(each.name())) {
                throw new Check.BrokenInvariant(each.name() + " has no handler");
            }
        }
    }

    /**
     * Runs an operation on this node as a step of another one, which the dispatcher has already
     * authorized and audited.
     */
    public <R extends Result> R invoke(Arguments<R> arguments, Call parent)
            throws IOException, CommandFailed {
        Operation<R> operation = arguments.operation();
        Check.that(operation.kind() != Operation.Kind.STREAM, "a stream cannot be a step");
        return operation.resultType().cast(run(parent.nested(arguments), _ -> {}));
    }

    /** The same for an operation whose only argument is the module. */
    public <R extends Result> R invoke(Operation<R> operation, String module, Call parent)
            throws IOException, CommandFailed {
        return invoke(operation.forModule(module), parent);
    }

    Result run(Call call, Consumer<Result> items) throws IOException, CommandFailed {
        String name = call.operation().name();
        Entry entry = entries.get(name);
        if (entry == null) {
            throw unavailable(name);
        }
        call.arguments().validate();
        runGuards(call.operation(), call);
        return entry.run(call, items);
    }

    /** Runs the guards of an operation, also for another call that has the same effect. */
    public void runGuards(Operation<?> operation, Call call) throws IOException, CommandFailed {
        for (Handler.Action check : guards.getOrDefault(operation.name(), List.of())) {
            check.run(call);
        }
    }

    public static CommandFailed unavailable(String name) {
        return new CommandFailed(Code.UNSUPPORTED, name + " is not available in this version");
    }
}
