package safekit.api;

import safekit.api.Operation.Trait;

/** Decides whether a caller may run an operation. */
public final class Access {
    private Access() {}

    /** Fails unless the caller may run the operation with these arguments. */
    public static void check(Caller caller, Arguments<?> arguments) throws CommandFailed {
        Operation<?> operation = arguments.operation();
        if (caller.origin() == Caller.Origin.RESTRICTED) {
            checkRestricted(caller, arguments);
        }
        if (!caller.role().includes(operation.role())) {
            throw forbidden(
                            "%s needs the role %s"
                                    .formatted(operation.name(), operation.role().title()))
                    .because("%s has the role %s".formatted(caller.user(), caller.role().title()));
        }
        if (caller.origin() == Caller.Origin.WEB) {
            checkWeb(arguments);
        }
        if (arguments.has(Common.NODES) && operation.is(Trait.THIS_NODE_ONLY)) {
            throw CommandFailed.invalid(operation.name() + " is for one node")
                    .advise("%s, without -H", "safekit " + operation.name());
        }
    }

    private static void checkRestricted(Caller caller, Arguments<?> arguments)
            throws CommandFailed {
        Operation<?> operation = arguments.operation();
        if (!caller.role().includes(operation.role())
                || operation.is(Trait.PLUMBING)
                || arguments.has(Common.NODES)
                || operation.parameters().stream()
                        .anyMatch(each ->
                                each.type() == Parameter.Type.PATH && arguments.has(each))) {
            throw forbidden(
                            "%s may not run %s on another node"
                                    .formatted(caller.user(), operation.name()))
                    .because("it is a restricted node")
                    .advise("run the command on a node with full access");
        }
    }

    private static void checkWeb(Arguments<?> arguments) throws CommandFailed {
        Operation<?> operation = arguments.operation();
        if (!operation.isOpenToNetworkClients()) {
            throw forbidden(operation.name() + " is not available to network clients");
        }
        for (Parameter<?> each : operation.parameters()) {
            if (each.type() == Parameter.Type.PATH && arguments.has(each)) {
                throw forbidden("network clients cannot name files on the node")
                        .because(each.key() + " is a path");
            }
        }
        // These would let a caller appear under another name in the logs, or not at all.
        if (arguments.has(Common.USER)
                || arguments.has(Common.IDENTITY)
                || arguments.has(Common.PID)) {
            throw forbidden("network clients cannot act in another user's or process's name");
        }
    }

    private static CommandFailed forbidden(String message) {
        return new CommandFailed(Problem.Code.FORBIDDEN, message);
    }
}
