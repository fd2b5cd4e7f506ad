package safekit.node.admin.web.gateway;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import safekit.api.Arguments;
import safekit.api.CommandFailed;
import safekit.api.Operation;
import safekit.api.Result;
import safekit.api.catalog.Catalog;
import safekit.api.web.Envelope;
import safekit.api.web.GatewayOperations;
import safekit.api.web.WebSettings;
import safekit.node.admin.platform.operation.Dispatcher;
import safekit.node.admin.web.account.Accounts;
import safekit.node.cluster.ClusterCommands;
import safekit.node.home.Home;

/** The entrance of safeadmin for safewebserver. Thread-safe. */
public final class WebGateway implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(WebGateway.class.getName());

    /** What safewebserver asks for and reports about itself. */
    public record Service(Supplier<WebSettings> settings, Presence presence) {}

    /** Learns where safewebserver listens, which is true until the result is closed. */
    @FunctionalInterface
    public interface Presence {
        Closeable announce(int port, @Nullable String relayToken, @Nullable String failure);
    }

    private final Path path;
    private final Admission admission;
    private final Authenticator authenticator;
    private final Logins logins;
    private final ServiceRequests service;
    private final ClientRequests clients;
    private @Nullable GatewaySocket socket;

    /**
     * @param inTransition whether a module is changing its state
     */
    public WebGateway(
            Home home,
            ClusterCommands cluster,
            Dispatcher dispatcher,
            Accounts accounts,
            Service service,
            BooleanSupplier inTransition) {
        this.admission = new Admission(inTransition);
        this.path = home.var().resolve(Envelope.SOCKET);
        this.authenticator =
                new Authenticator(
                        new AccountCache(accounts),
                        new Sessions(System::nanoTime),
                        new GatewayLog());
        this.logins = new Logins(authenticator, accounts, home.authorities(), admission);
        this.service = new ServiceRequests(service, admission);
        this.clients =
                new ClientRequests(
                        dispatcher,
                        cluster,
                        () -> service.settings().get().node(),
                        authenticator,
                        admission,
                        new IdempotentActions(admission));
    }

    /** Opens the socket. A failure is only logged, because no module depends on the web service. */
    public synchronized void open() {
        try {
            socket = GatewaySocket.open(path, this::answer);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the web service is unavailable, because {0} cannot be opened: {1}; correct that and restart safeadmin",
                    path,
                    e);
        }
    }

    /** Sends safewebserver the current settings. */
    public void settingsChanged() {
        service.settingsChanged();
    }

    private int answer(Exchange exchange) throws IOException, CommandFailed, InterruptedException {
        String name = exchange.operationName();
        for (Operation<?> operation : GatewayOperations.SUBJECT.operations()) {
            if (operation.name().equals(name)) {
                return answerOwn(operation, exchange);
            }
        }
        Operation<?> operation = Catalog.find(name);
        boolean isActivity =
                operation != null
                        && operation.kind() != Operation.Kind.STREAM
                        && exchange.envelope(Envelope.BACKGROUND) == null;
        return clients.answer(exchange, identify(exchange, isActivity));
    }

    private int answerOwn(Operation<?> operation, Exchange exchange)
            throws IOException, CommandFailed, InterruptedException {
        if (operation.equals(GatewayOperations.ME)) {
            return exchange.reply(identify(exchange, false).info(null));
        }
        if (operation.equals(GatewayOperations.CHANGE_PASSWORD)) {
            return changePassword(exchange);
        }
        // Strangers must not be able to keep the service from its settings, or a user from leaving.
        if (operation.kind() == Operation.Kind.STREAM
                || operation.equals(GatewayOperations.LOGOUT)) {
            admission.countAuthenticated();
        } else {
            admission.countAnonymous();
        }
        Arguments<?> arguments = WebArguments.parse(operation, exchange.request().arguments());
        arguments.validate();
        if (operation.equals(GatewayOperations.SETTINGS)) {
            return service.settings(exchange);
        }
        if (operation.equals(GatewayOperations.LISTENING)) {
            return service.listening(exchange, arguments);
        }
        try {
            return exchange.reply(loginStep(exchange, arguments));
        } catch (CommandFailed failed) {
            throw authenticator.log().forStrangers(failed);
        }
    }

    private int changePassword(Exchange exchange) throws CommandFailed, InterruptedException {
        Identity identity = identify(exchange, true);
        Arguments<?> arguments =
                WebArguments.parse(
                        GatewayOperations.CHANGE_PASSWORD, exchange.request().arguments());
        arguments.validate();
        logins.confirmPassword(
                exchange, identity, arguments.get(GatewayOperations.CURRENT_PASSWORD));
        return clients.setOwnPassword(
                exchange, identity, arguments.get(GatewayOperations.PASSWORD));
    }

    private Result loginStep(Exchange exchange, Arguments<?> arguments)
            throws CommandFailed, InterruptedException {
        Operation<?> operation = arguments.operation();
        if (operation.equals(GatewayOperations.LOGIN)) {
            return logins.login(exchange, arguments);
        }
        if (operation.equals(GatewayOperations.OPENID_BEGIN)) {
            return logins.beginOpenId(exchange, arguments);
        }
        if (operation.equals(GatewayOperations.OPENID_FINISH)) {
            return logins.finishOpenId(exchange, arguments);
        }
        return logins.logout(exchange);
    }

    /** Strangers have a rate limit of their own, so that they cannot use up that of users. */
    private Identity identify(Exchange exchange, boolean isActivity) throws CommandFailed {
        Identity identity;
        try {
            identity = authenticator.identify(exchange, isActivity);
        } catch (CommandFailed refused) {
            admission.countAnonymous();
            throw authenticator.log().forStrangers(refused);
        }
        admission.countAuthenticated();
        return identity;
    }

    @Override
    public synchronized void close() {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "{0} was not removed: {1}", path, e);
        }
    }
}
