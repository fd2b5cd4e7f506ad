package safekit.web.rest;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import safekit.api.Problem.Code;
import safekit.api.Role;
import safekit.api.web.GatewayOperations;
import safekit.api.web.SessionInfo;
import safekit.web.daemon.Safeadmin;
import safekit.web.http.Exchange;
import safekit.web.http.HttpProblem;
import safekit.web.http.Limits;
import safekit.web.route.Route;

/**
 * Bounds the memory that request bodies take. A large body is only read from a client that has the
 * role for the request, and only a few at a time.
 */
final class Uploads {
    private final Safeadmin safeadmin;
    private final Semaphore slots = new Semaphore(2, true);

    Uploads(Safeadmin safeadmin) {
        this.safeadmin = safeadmin;
    }

    Body open(Exchange exchange, Route route) throws HttpProblem {
        long length = exchange.bodyLength();
        boolean large = route.upload() != null && (length < 0 || length > Limits.SMALL_BODY_BYTES);
        int limit = large ? Limits.BODY_BYTES : Limits.SMALL_BODY_BYTES;
        if (length > limit) {
            throw Exchange.tooLarge(limit);
        }
        if (large) {
            requireRole(exchange, route);
            takeSlot(exchange);
        }
        return new Body(exchange, limit, large);
    }

    private void requireRole(Exchange exchange, Route route) throws HttpProblem {
        SessionInfo caller = safeadmin.ask(exchange, GatewayOperations.ME.arguments());
        Role role = route.operation().role();
        if (!caller.role().includes(role)) {
            String message = route.operation().name() + " needs the role " + role.title();
            throw new HttpProblem(Code.FORBIDDEN, message)
                    .because("%s has the role %s".formatted(caller.user(), caller.role().title()));
        }
    }

    private void takeSlot(Exchange exchange) throws HttpProblem {
        try {
            long timeout = exchange.limits().clientTimeout().toMillis() / 2;
            if (slots.tryAcquire(timeout, TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new HttpProblem(Code.BUSY, "other uploads are in progress").advise("try again");
    }

    /** The permission to read the body of one request. */
    final class Body implements AutoCloseable {
        private final Exchange exchange;
        private final int limit;
        private boolean holdsSlot;

        private Body(Exchange exchange, int limit, boolean holdsSlot) {
            this.exchange = exchange;
            this.limit = limit;
            this.holdsSlot = holdsSlot;
        }

        byte[] read() throws IOException, HttpProblem {
            return exchange.method().equals("GET") ? new byte[0] : exchange.readBody(limit);
        }

        @Override
        public void close() {
            if (holdsSlot) {
                holdsSlot = false;
                slots.release();
            }
        }
    }
}
