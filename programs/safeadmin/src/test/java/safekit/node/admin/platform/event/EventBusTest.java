package safekit.node.admin.platform.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import safekit.api.event.Event;
import safekit.api.job.JobSummary;
import safekit.api.job.JobSummary.State;
import safekit.core.diagnostics.message.Message;
import safekit.node.event.EventBuffer;
import safekit.node.home.Home;
import safekit.node.store.ModuleLog;

class EventBusTest {
    @TempDir Path directory;

    private final EventBus bus = new EventBus();
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

    @BeforeEach
    void open() {
        bus.clusterChanged("node1");
        bus.open();
    }

    @AfterEach
    void close() {
        bus.close();
    }

    @Test
    void a_blocked_subscriber_delays_nobody_and_reloads() throws InterruptedException {
        var blocked = new LinkedBlockingQueue<Event>();
        var release = new CompletableFuture<@Nullable Void>();
        follow(event -> {
            blocked.add(event);
            release.join();
        });
        follow(events::add);
        await(blocked, Event.Type.RESET);
        await(events, Event.Type.SYNCED);
        for (int job = 0; job <= EventBus.CAPACITY; job++) {
            publishJob(job, job == 3 ? State.RUNNING : State.SUCCEEDED);
            assertThat(await(events, Event.Type.JOB).job()).isEqualTo(job);
        }
        release.complete(null);
        await(blocked, Event.Type.RESET);
        assertThat(await(blocked, Event.Type.JOB).job()).isEqualTo(3);
        assertThat(take(blocked).type()).isEqualTo(Event.Type.SYNCED);
    }

    @Test
    void a_transition_lasts_while_a_local_module_is_transient_and_briefly_after_any_change() {
        Instant now = Instant.now();
        bus.buffer().publish(Event.ofState(now, "node2", "db", "SECOND Transient"));
        assertThat(bus.buffer().isInTransition(Duration.ofHours(1))).isTrue();
        assertThat(bus.buffer().isInTransition(Duration.ZERO)).isFalse();
        bus.buffer().publish(Event.ofState(now, EventBuffer.LOCAL, "db", "ALONE Transient"));
        bus.buffer().publish(Event.ofState(now, EventBuffer.LOCAL, "web", "UP Ready"));
        assertThat(bus.buffer().isInTransition(Duration.ZERO)).isTrue();
        bus.buffer().publish(Event.of(Event.Type.REMOVED, now, EventBuffer.LOCAL, "db"));
        assertThat(bus.buffer().isInTransition(Duration.ZERO)).isFalse();
    }

    @Test
    void subscribers_that_take_turns_get_all_events_in_order() throws InterruptedException {
        var queues = Stream.generate(LinkedBlockingQueue<Event>::new).limit(20).toList();
        for (var queue : queues) {
            follow(queue::add);
            await(queue, Event.Type.SYNCED);
        }
        for (int job = 0; job < 600; job++) {
            publishJob(job, State.SUCCEEDED);
        }
        for (var queue : queues) {
            for (int job = 0; job < 600; job++) {
                assertThat(take(queue).job()).isEqualTo(job);
            }
        }
    }

    @Test
    void subscribers_reload_when_this_node_is_renamed() throws InterruptedException {
        follow(events::add);
        assertThat(await(events, Event.Type.NODE).node()).isEqualTo("node1");
        bus.clusterChanged("alpha");
        await(events, Event.Type.RESET);
        assertThat(await(events, Event.Type.NODE).node()).isEqualTo("alpha");
    }

    @Test
    void another_node_gets_only_local_events_and_none_after_a_change_of_the_cluster()
            throws Exception {
        Future<?> stream = start(() -> bus.followLocal(null, () -> false, events::add));
        await(events, Event.Type.SYNCED);
        bus.buffer().publish(Event.ofState(Instant.EPOCH, "node3", "db", "UP Ready"));
        publishJob(1, State.RUNNING);
        assertThat(take(events).job()).isEqualTo(1);
        bus.clusterChanged("node1");
        publishJob(2, State.RUNNING);
        stream.get(2, TimeUnit.MINUTES);
        assertThat(events).isEmpty();
    }

    @Test
    void a_process_that_ends_before_it_is_watched_is_replayed_from_its_log() throws Exception {
        Home home = home();
        // Written through a link, as by another process: this one publishes its own writes at once.
        Path link = Files.createSymbolicLink(directory.resolve("db"), home.module("db").userVar());
        try (ModuleEvents modules = modules(home)) {
            try (var log = new ModuleLog(link.resolve("log.db"))) {
                log.write(Message.LOCAL_STATE.line("WAIT Transient"), 0);
                assertThat(log.flush(60_000)).isTrue();
            }
            modules.ended("db");
            assertThat(await(events, Event.Type.LOG).text())
                    .isEqualTo("Local state WAIT Transient");
            assertThat(await(events, Event.Type.STATE).state()).isEqualTo("WAIT Transient");
            assertThat(await(events, Event.Type.STATE).state()).isEqualTo("STOP NotReady");
        }
    }

    private Home home() throws IOException {
        var home = new Home(directory.resolve("safe"), directory.resolve("var"));
        Files.createDirectories(home.module("db").userVar());
        return home;
    }

    /** The modules of a node on which a process of db has just been started. */
    private ModuleEvents modules(Home home) throws InterruptedException {
        var modules = new ModuleEvents(home, bus, _ -> {});
        modules.adoptionDone();
        modules.started("db");
        follow(events::add);
        await(events, Event.Type.SYNCED);
        return modules;
    }

    private void follow(Consumer<Event> sink) {
        var _ =
                start(() ->
                        bus.follow(null, _ -> true, () -> false, events -> events.forEach(sink)));
    }

    private void publishJob(long id, State state) {
        bus.publish(new JobSummary(id, "swap", "db", "root", state, "2026-01-01T00:00:00Z", null));
    }

    private static Future<?> start(Runnable subscriber) {
        var task = new FutureTask<>(subscriber, true);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    private static Event take(BlockingQueue<Event> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(2, TimeUnit.MINUTES), "no event came");
    }

    private static Event await(BlockingQueue<Event> queue, Event.Type type)
            throws InterruptedException {
        Event event = take(queue);
        while (event.type() != type) {
            event = take(queue);
        }
        return event;
    }
}
