package safekit.node.local;

import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import safekit.core.protocol.local.LocalMessage;
import safekit.core.protocol.local.LocalMessage.Exit;
import safekit.core.protocol.local.LocalMessage.Request;
import safekit.linux.concurrent.Threads;

/** Answers the requests of one connection, one after the other. */
public final class RequestLoop {
    private static final System.Logger LOG = System.getLogger(RequestLoop.class.getName());

    private RequestLoop() {}

    /** The next request; null at the end of the connection. */
    private record Next(@Nullable Request request) {}

    /**
     * Returns when the caller has gone, or after an answer when {@code ended} is true.
     *
     * @param name of the connection, for the thread that reads it
     */
    public static void run(
            String name,
            MessageChannel connection,
            Answer answer,
            Answer.Handler handler,
            BooleanSupplier ended)
            throws IOException, InterruptedException {
        BlockingQueue<Next> requests = new LinkedBlockingQueue<>();
        Threads.start("read " + name, () -> read(connection, requests, answer));
        Request request = requests.take().request();
        while (request != null && !ended.getAsBoolean()) {
            connection.send(new Exit(CommandGuard.answer(handler, request, answer)));
            request = requests.take().request();
        }
    }

    /** Reads ahead, so that a caller that goes is noticed while its request is answered. */
    private static void read(MessageChannel connection, BlockingQueue<Next> to, Answer answer) {
        try {
            LocalMessage message = connection.receive();
            while (message instanceof Request request) {
                to.add(new Next(request));
                message = connection.receive();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a connection ended: {0}", e.getMessage());
        }
        answer.abandon();
        to.add(new Next(null));
    }
}
