package safekit.node.module;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import safekit.core.ha.mirror.Command;
import safekit.core.ha.mirror.ModuleCommand;
import safekit.node.address.Addresses;
import safekit.node.fixture.Deadline;
import safekit.node.fixture.TestHome;
import safekit.node.module.replication.Replication;
import safekit.node.module.report.Journal;
import safekit.node.order.ModuleStart;
import safekit.node.script.OrphanedScript;
import safekit.node.script.Scripts;
import safekit.node.setup.ModuleSetup;
import safekit.node.store.ModuleLog;

/** A node of a pair, which runs in this JVM. */
final class TestNode implements AutoCloseable {
    final TestHome home;
    final ModuleSetup setup;
    final ModuleLog log;
    final MirrorProcess process;
    private final Scripts scripts;
    final Requests requests;

    /** How often the node has rebooted its server. */
    final AtomicInteger reboots = new AtomicInteger();

    private boolean closed;

    TestNode(TestHome home, String name, Replication replication) throws IOException {
        this(home, name, replication, Addresses.NONE);
    }

    TestNode(TestHome home, String name, Replication replication, Addresses addresses)
            throws IOException {
        this.home = home;
        setup = ModuleSetup.read(home.module, 1, name);
        log = new ModuleLog(home.module.log());
        var journal = new Journal(log);
        scripts = new Scripts(home.module, setup.config().user(), journal::ofTask);
        process =
                new MirrorProcess(
                        setup,
                        _ -> replication,
                        addresses,
                        scripts,
                        journal,
                        reboots::incrementAndGet);
        requests = new Requests(process);
    }

    void start(long number, Command command) throws IOException {
        start(number, ModuleCommand.by("root", command));
    }

    void start(long number, ModuleCommand order) throws IOException {
        process.start(
                new ModuleStart(
                        home.module, 1, setup.nodeName(), number << 16, false, 0, true, order));
    }

    Requests.Answer ask(String... words) {
        return requests.answer(List.of(words));
    }

    void await(String line) throws Exception {
        Deadline.until(
                setup.nodeName() + ": " + line,
                () -> String.join("\n", home.lines()),
                () -> home.lines().contains(line));
    }

    /** Waits until the module shows this state. */
    void awaitState(String state) throws Exception {
        Deadline.until(
                setup.nodeName() + " " + state,
                () -> String.join("\n", home.lines()),
                () -> ask("get", "state.local").text().equals(state + "\n"));
    }

    @Override
    public void close() throws IOException {
        end();
    }

    /**
     * Ends the module as if its process died, but writes its log to the end. The running script is
     * killed, as safeadmin would do, so that nothing writes to the directory any more.
     */
    void end() throws IOException {
        if (!closed) {
            closed = true;
            process.close();
            scripts.kill();
            OrphanedScript.endAll(home.module);
            log.close();
        }
    }
}
