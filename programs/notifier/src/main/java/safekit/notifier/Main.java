package safekit.notifier;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import safekit.core.diagnostics.notification.Digest;
import safekit.core.diagnostics.notification.Notification;
import safekit.core.diagnostics.notification.Spool;
import safekit.core.diagnostics.notification.Target;
import safekit.linux.concurrent.Threads;

/**
 * The entry point of safenotif. Its arguments are SAFE and SAFEVAR, and for a test {@code --test}
 * and the names of targets. Its standard input is the file with the default root passphrases.
 */
public final class Main {
    private static final long TEST_TIMEOUT_SECONDS = 60;

    private final Path var;
    private final RootPassphrase secrets;
    private final SpoolFiles files;
    private final Map<String, Delivery> deliveries = new HashMap<>();

    private Main(Path safe, Path var) {
        this.var = var;
        secrets =
                new RootPassphrase(safe, var, new FileInputStream(FileDescriptor.in).getChannel());
        files = new SpoolFiles(var);
    }

    public static void main(String[] arguments) throws InterruptedException {
        var main = new Main(Path.of(arguments[0]), Path.of(arguments[1]));
        try {
            if (arguments.length > 2) {
                main.test(List.of(arguments).subList(3, arguments.length));
            } else {
                main.serve();
            }
        } catch (IOException e) {
            System.err.println("Error: " + e);
            System.exit(1);
        }
        System.exit(0);
    }

    private void serve() throws IOException, InterruptedException {
        try (FileChannel pid =
                        FileChannel.open(
                                var.resolve(Spool.PID),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                WatchService changes = var.getFileSystem().newWatchService()) {
            if (pid.tryLock() == null) {
                throw new IOException("safenotif is already running");
            }
            // A target whose thread has died would be silent. A new process takes over instead.
            Thread.setDefaultUncaughtExceptionHandler((thread, bug) -> {
                files.log("%s: safenotif ends after %s".formatted(thread.getName(), bug));
                Runtime.getRuntime().halt(1);
            });
            // safeadmin renames each file into place.
            for (String directory : List.of(Spool.DIRECTORY, Spool.QUEUE)) {
                var.resolve(directory).register(changes, StandardWatchEventKinds.ENTRY_CREATE);
            }
            applySettings();
            String own = ProcessHandle.current().pid() + "\n";
            pid.truncate(0).write(ByteBuffer.wrap(own.getBytes(StandardCharsets.UTF_8)));
            files.log("safenotif has started");
            follow(changes);
        }
    }

    private void follow(WatchService changes) throws IOException, InterruptedException {
        while (true) {
            WatchKey key = changes.take();
            var _ = key.pollEvents();
            if (!key.reset()) {
                throw new IOException(key.watchable() + " was removed");
            }
            if (key.watchable().equals(var.resolve(Spool.QUEUE))) {
                deliveries.values().forEach(Delivery::wake);
            } else {
                applySettings();
            }
        }
    }

    private void applySettings() throws IOException {
        Spool.Settings settings = files.settings();
        var removed = new HashMap<>(deliveries);
        for (Spool.Subscription each : settings.subscriptions()) {
            Delivery running = removed.remove(each.id());
            if (running == null) {
                var delivery = new Delivery(files, each, settings.node(), this::open);
                deliveries.put(each.id(), delivery);
                delivery.start();
            } else {
                running.change(each.target(), settings.node());
            }
        }
        deliveries.keySet().removeAll(removed.keySet());
        removed.values().forEach(Delivery::remove);
    }

    private Channel open(Target target) throws IOException {
        return Channel.open(target, secrets);
    }

    private void test(List<String> names) throws IOException {
        Spool.Settings settings = files.settings();
        var results = new ArrayList<CompletableFuture<Spool.TestResult>>();
        for (Spool.Subscription each : settings.subscriptions()) {
            Target target = each.target();
            if (names.contains(target.name())) {
                var late = new Spool.TestResult(target.name(), "the test has timed out");
                results.add(
                        Threads.supply("test", () -> test(target, settings.node()))
                                .completeOnTimeout(late, TEST_TIMEOUT_SECONDS, TimeUnit.SECONDS));
            }
        }
        results.forEach(each -> System.out.println(Json.write(each.join())));
    }

    private Spool.TestResult test(Target target, String node) {
        String text = "Test of the notification target " + target.name();
        var event = Delivery.newEvent(Notification.TEST, node, text);
        try (Channel channel = open(target)) {
            String refusal = channel.send(new Digest(List.of(event), List.of()));
            return new Spool.TestResult(target.name(), refusal);
        } catch (IOException | RuntimeException e) {
            return new Spool.TestResult(target.name(), Failures.describe(e));
        }
    }
}
