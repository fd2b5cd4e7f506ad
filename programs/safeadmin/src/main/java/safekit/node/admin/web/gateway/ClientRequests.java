package safekit.node.admin.web.gateway;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.api.Access;
import safekit.api.Arguments;
import safekit.api.Caller;
import safekit.api.CommandFailed;
import safekit.api.Common;
import safekit.api.Operation;
import safekit.api.Operation.Trait;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.catalog.AccountOperations;
import safekit.api.catalog.Catalog;
import safekit.api.catalog.EventOperations;
import safekit.api.web.DataLoss;
import safekit.api.web.Envelope;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.node.admin.platform.link.NodeForwarder;
import safekit.node.admin.platform.link.NodeNames;
import safekit.node.admin.platform.operation.Dispatcher;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.cluster.Cluster;
import safekit.node.cluster.ClusterCommands;
import safekit.node.local.Answer;

/**
 * Checks and runs the operations of the catalog for an authenticated client. Thread-safe.
 *
 * @param nodeName the name under which clients know this node, even without a cluster
 */
record ClientRequests(
        Dispatcher dispatcher,
        ClusterCommands cluster,
        Supplier<String> nodeName,
        Authenticator authenticator,
        Admission admission,
        IdempotentActions idempotent) {

    int answer(Exchange exchange, Identity identity) throws CommandFailed, InterruptedException {
        Caller caller = identity.caller(exchange.address());
        Arguments<?> arguments = null;
        try {
            arguments = parse(exchange);
            Access.check(caller, arguments);
            arguments.validate();
            KeyScope.check(identity, arguments);
            return run(exchange, identity, caller, withAcceptance(exchange, arguments));
        } catch (CommandFailed refused) {
            String command =
                    arguments == null
                            ? WebArguments.printable(exchange.operationName())
                            : arguments.get(Common.COMMAND_LINE);
            GatewayLog log = authenticator.log();
            log.failure(
                    "%s (%s) refused: %s".formatted(command, caller.user(), refused.sentence()));
            Code code = refused.problem().code();
            if (arguments != null
                    && arguments.operation().isAudited()
                    && (code == Code.FORBIDDEN || code == Code.NOT_ACCEPTED)
                    && log.mayAudit()) {
                return dispatcher.refuse(caller, arguments, exchange.answer(), refused);
            }
            throw refused;
        }
    }

    /** Runs {@code user passwd} for a user of any role who has confirmed the current password. */
    int setOwnPassword(Exchange exchange, Identity identity, String password)
            throws CommandFailed, InterruptedException {
        Arguments<?> change =
                AccountOperations.USER_PASSWD
                        .arguments()
                        .with(AccountOperations.USER_NAME, identity.user())
                        .with(AccountOperations.PASSWORD, password)
                        .with(Common.OUTPUT, "json");
        var caller =
                new Caller(
                        identity.caller(exchange.address()).user(), Role.ADMIN, Caller.Origin.WEB);
        return run(
                exchange,
                identity,
                caller,
                change.with(Common.COMMAND_LINE, WebArguments.commandLine(change)));
    }

    private Arguments<?> parse(Exchange exchange) throws CommandFailed {
        Operation<?> operation = Catalog.find(exchange.operationName());
        if (operation == null) {
            throw Handlers.unavailable(WebArguments.printable(exchange.operationName()));
        }
        Arguments<?> arguments = WebArguments.parse(operation, exchange.request().arguments());
        if (isForwarded(arguments)
                && NodeForwarder.wantsPlainAnswer(arguments)
                && isThisNode(arguments.get(Common.NODES))) {
            arguments = arguments.with(Common.NODES, null);
        }
        // On several nodes, the first action would change the states that the others expect.
        if (arguments.has(Common.EXPECTED_STATE)
                && isForwarded(arguments)
                && !NodeForwarder.wantsPlainAnswer(arguments)) {
            throw CommandFailed.invalid("an expected state needs a single node and JSON output");
        }
        return arguments.with(Common.COMMAND_LINE, WebArguments.commandLine(arguments));
    }

    private static boolean isForwarded(Arguments<?> arguments) {
        return arguments.has(Common.NODES) && !arguments.operation().is(Trait.COORDINATES_NODES);
    }

    private boolean isThisNode(String name) {
        Cluster current = cluster.current();
        if (current == null) {
            return name.equalsIgnoreCase(nodeName.get());
        }
        try {
            return NodeNames.parse(name, current.config()).equals(List.of(current.ownNode()));
        } catch (CommandFailed _) {
            // target() reports the unknown node, after the role has been checked.
            return false;
        }
    }

    /** The node that runs the operation, {@code *} for several, or null for this one. */
    private @Nullable String target(Arguments<?> arguments) throws CommandFailed {
        if (!isForwarded(arguments)) {
            return null;
        }
        List<String> nodes =
                NodeNames.parse(arguments.get(Common.NODES), cluster.required().config());
        return nodes.size() == 1 ? nodes.getFirst() : "*";
    }

    /** Fails if the arguments risk data that the client has not agreed to lose. */
    private static Arguments<?> withAcceptance(Exchange exchange, Arguments<?> arguments)
            throws CommandFailed {
        String accepted = exchange.envelope(Envelope.ACCEPT);
        if (accepted != null
                && Arrays.stream(accepted.split(",", -1))
                        .map(String::strip)
                        .anyMatch(Envelope.DATA_LOSS::equals)) {
            return arguments;
        }
        String loss = DataLoss.of(arguments);
        if (loss != null) {
            throw DataLoss.notAccepted(arguments.operation(), loss);
        }
        return arguments.with(
                Common.REFUSE_DATA_LOSS, DataLoss.dependsOnState(arguments.operation()));
    }

    private int run(Exchange exchange, Identity identity, Caller caller, Arguments<?> arguments)
            throws CommandFailed, InterruptedException {
        Operation<?> operation = arguments.operation();
        String target = target(arguments);
        IdempotentActions.Action action =
                answer -> {
                    try (var _ = admission.enter(operation, target)) {
                        KeyScope.checkJob(
                                identity, arguments, (show, to) -> dispatch(caller, show, to));
                        return operation.kind() == Operation.Kind.STREAM
                                ? stream(exchange, caller, arguments)
                                : dispatch(caller, arguments, answer);
                    }
                };
        if (operation.kind() != Operation.Kind.ACTION) {
            return action.run(exchange.answer());
        }
        String key = exchange.envelope(Envelope.IDEMPOTENCY_KEY);
        return key == null
                ? action.run(exchange.unabandonable(_ -> {}))
                : idempotent.run(identity.user(), key, arguments, exchange, action);
    }

    private int stream(Exchange exchange, Caller caller, Arguments<?> arguments) {
        exchange.requireWhileRunning(() -> recheck(exchange, arguments));
        exchange.acceptStream();
        // An idle event stream would notice only after 30 s that it has ended.
        return arguments.operation().equals(EventOperations.EVENTS)
                ? exchange.interruptibly(() -> dispatch(caller, arguments, exchange.answer()))
                : dispatch(caller, arguments, exchange.answer());
    }

    private void recheck(Exchange exchange, Arguments<?> arguments) throws CommandFailed {
        Access.check(authenticator.identify(exchange, false).caller(exchange.address()), arguments);
    }

    private int dispatch(Caller caller, Arguments<?> arguments, Answer answer) {
        return dispatcher.dispatch(
                caller, new Request(caller.user(), "/", Map.of(), arguments.words()), answer);
    }
}
