package safekit.node.admin.platform.event;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import safekit.api.event.Event;
import safekit.core.protocol.local.LocalMessage.Output;
import safekit.node.event.EventLines;

/**
 * Reads the event stream of one connection, to a module process or to another node. A snapshot is
 * passed on only when it is complete. Not thread-safe.
 */
final class EventReceiver implements Consumer<Output> {
    private final String node;
    private final Sink sink;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final StringBuilder errors = new StringBuilder();
    private @Nullable List<Event> snapshot;
    private @Nullable String lastId;

    /** Takes the events, without the ids of their source. */
    interface Sink {
        void snapshot(List<Event> values);

        void event(Event event);

        /** The stream has caught up with its source. */
        void synced();
    }

    /**
     * @param node is filled into the events
     */
    EventReceiver(String node, Sink sink) {
        this.node = node;
        this.sink = sink;
    }

    @Override
    public void accept(Output output) {
        if (output.stream() != 1) {
            errors.append(output.text());
            return;
        }
        // A long line arrives in pieces, which may end inside a character.
        for (byte next : output.bytes()) {
            if (next != '\n') {
                line.write(next);
                continue;
            }
            Event event = EventLines.parse(line.toString(StandardCharsets.UTF_8), node);
            line.reset();
            if (event != null) {
                receive(event);
            }
        }
    }

    private void receive(Event event) {
        List<Event> values = snapshot;
        if (event.type() == Event.Type.RESET) {
            snapshot = new ArrayList<>();
        } else if (event.type() == Event.Type.SYNCED) {
            snapshot = null;
            if (values != null) {
                sink.snapshot(values);
            }
            sink.synced();
        } else if (values != null) {
            values.add(event);
        } else {
            sink.event(event.withId(null));
        }
        if (event.id() != null) {
            lastId = event.id();
        }
    }

    /** The id after which the stream can be resumed; null when none has arrived. */
    @Nullable String lastId() {
        return lastId;
    }

    /** Why the source refused the request. */
    String error() {
        return errors.toString().strip().replaceFirst("^Error: ", "");
    }
}
