package safekit.node.script;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.application.ScriptReader;
import safekit.core.config.module.application.User;
import safekit.core.ha.script.Family;
import safekit.core.ha.script.ScriptCall;
import safekit.linux.concurrent.Poll;
import safekit.linux.concurrent.Threads;
import safekit.linux.file.SpaceReserve;
import safekit.node.errd.ResolvedService;
import safekit.node.errd.ShutdownOrder;
import safekit.node.errd.Systemctl;

/**
 * Decides which services a script finds in SERVICES. Aliases are replaced by real names, and a stop
 * script also gets the services that its start script got, even if the configuration has dropped
 * them since. This is done here and not in the templates, so that it holds for the scripts of
 * existing modules too. A failure is logged and never keeps a script from running.
 *
 * <p>Only the thread that runs the scripts may use an instance.
 */
public final class ScriptServices {
    private static final String RECORD = "started_services.";
    private static final String SELECTION = "-Services";
    private static final Duration STOP_CHECK_INTERVAL = Duration.ofSeconds(1);

    private final Path directory;
    private final Systemctl systemctl;
    private final Consumer<String> log;

    /** What each start script got. A file has a copy, for the cleanup after a crash. */
    private final Map<Family, List<String>> started = new EnumMap<>(Family.class);

    /** Applies {@link ShutdownOrder} while a stop script runs. */
    private @Nullable Thread watch;

    /**
     * @param directory SAFEUSERVAR
     */
    public ScriptServices(Path directory, Systemctl systemctl, Consumer<String> log) {
        this.directory = directory;
        this.systemctl = systemctl;
        this.log = log;
    }

    /** This environment with real names instead of aliases. */
    public Map<String, String> resolved(Map<String, String> environment) {
        return with(environment, realNames(listed(environment)));
    }

    /** The arguments of a script, with real names instead of aliases after {@code -Services}. */
    List<String> arguments(ScriptCall call) {
        var arguments = new ArrayList<>(call.arguments());
        if (call.extra().contains(SELECTION)) {
            List<String> names = realNames(ScriptReader.words(arguments.removeLast()));
            arguments.add(String.join(", ", names));
        }
        return arguments;
    }

    /** Prepares for a script that is about to run, and returns its environment. */
    Map<String, String> before(ScriptCall call, Map<String, String> environment) {
        List<String> names = realNames(listed(environment));
        for (Family family : Family.values()) {
            if (call.name().equals("prestart")) {
                record(family, List.of(), false); // It may be left from before a reboot.
            } else if (call.name().equals(family.start())) {
                record(
                        family,
                        call.extra().contains(SELECTION) ? withStarted(family, names) : names,
                        !units(environment).isEmpty());
            } else if (call.name().equals(family.stop())) {
                List<String> configured = names;
                names = withStarted(family, names);
                if (call.forced() && call.extra().contains(SELECTION)) {
                    forgetRemoved(family, call, configured);
                }
                beginWatch(units(with(environment, names)));
            }
        }
        return with(environment, names);
    }

    /** A service that is stopped after it has left the configuration is the module's no more. */
    private void forgetRemoved(Family family, ScriptCall stop, List<String> configured) {
        List<String> stopped = ScriptReader.words(stop.extra().getLast());
        started.put(
                family,
                withStarted(family, List.of()).stream()
                        .filter(each -> configured.contains(each) || !stopped.contains(each))
                        .toList());
    }

    /** Notes that a script has ended. After a forced stop of all services, none is left. */
    void after(ScriptCall call) {
        if (watch != null) {
            watch.interrupt();
            watch = null;
        }
        for (Family family : Family.values()) {
            if (call.name().equals(family.stop()) && call.forced() && call.extra().isEmpty()) {
                record(family, List.of(), false);
            }
        }
    }

    /**
     * When a script last began to start the application, in milliseconds since 1970; 0 if unknown.
     */
    public static long startedAt(Path userVar) {
        return Stream.of(Family.prim, Family.both)
                .mapToLong(each -> userVar.resolve(RECORD + each).toFile().lastModified())
                .max()
                .orElse(0);
    }

    /** The units that the scripts may start. */
    static List<String> units(Map<String, String> environment) {
        return ScriptReader.words(
                environment.getOrDefault(User.SERVICES, "")
                        + " "
                        + environment.getOrDefault(User.REPLACES, ""));
    }

    private static List<String> listed(Map<String, String> environment) {
        return ScriptReader.words(environment.getOrDefault(User.SERVICES, ""));
    }

    /** The administrator's text stays as it is unless the list differs. */
    private static Map<String, String> with(Map<String, String> environment, List<String> names) {
        List<String> listed = listed(environment);
        if (names.equals(listed)) {
            return environment;
        }
        String text = environment.getOrDefault(User.SERVICES, "");
        String separator = listed.size() > 1 && !text.contains(",") ? " " : ", ";
        var changed = new TreeMap<>(environment);
        changed.put(User.SERVICES, String.join(separator, names));
        return changed;
    }

    private List<String> realNames(List<String> names) {
        if (names.isEmpty() || !systemctl.isBooted()) {
            return names;
        }
        try {
            var real = new ArrayList<String>();
            for (String name : names) {
                real.add(ResolvedService.of(systemctl, name).realName());
            }
            return real;
        } catch (IOException failure) {
            log.accept("aliases in SERVICES cannot be resolved: " + failure.getMessage());
            return names;
        }
    }

    /** Checks the stop order repeatedly, because each systemctl stop queues a job of its own. */
    private void watchStopOrder(List<String> names) throws InterruptedException {
        boolean logged = false;
        while (true) {
            Poll.sleep(STOP_CHECK_INTERVAL);
            try {
                ShutdownOrder.release(systemctl, names);
            } catch (IOException failure) {
                if (!logged && !Thread.currentThread().isInterrupted()) {
                    logged = true;
                    log.accept("the stop order cannot be checked: " + failure.getMessage());
                }
            }
        }
    }

    private void beginWatch(List<String> names) {
        if (!names.isEmpty() && systemctl.isBooted()) {
            watch = Threads.start("stop order", () -> watchStopOrder(names));
        }
    }

    /** The services that were started, in that order, followed by the other ones of this list. */
    private List<String> withStarted(Family family, List<String> names) {
        var all = new LinkedHashSet<>(started.computeIfAbsent(family, this::read));
        all.addAll(names);
        return List.copyOf(all);
    }

    private List<String> read(Family family) {
        try {
            return Files.exists(file(family)) ? Files.readAllLines(file(family)) : List.of();
        } catch (IOException failure) {
            log.accept("the list of started services cannot be read: " + failure);
            return List.of();
        }
    }

    /** The file is not synced: after a power failure none of the services runs any more. */
    private void record(Family family, List<String> names, boolean hasUnits) {
        started.put(family, names);
        try {
            if (hasUnits || !names.isEmpty()) {
                SpaceReserve.writeOptional(file(family), () -> Files.write(file(family), names));
            } else if (Files.exists(file(family))) {
                Files.delete(file(family));
            }
        } catch (IOException failure) {
            log.accept("the list of started services cannot be stored: " + failure);
        }
    }

    private Path file(Family family) {
        return directory.resolve(RECORD + family);
    }
}
