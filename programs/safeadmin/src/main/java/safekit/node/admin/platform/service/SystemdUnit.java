package safekit.node.admin.platform.service;

import java.io.IOException;
import java.util.List;
import safekit.linux.concurrent.Deadline;
import safekit.linux.process.Program;

/** A service as a unit of systemd, which starts it at boot and restarts it after a crash. */
record SystemdUnit(String name) implements ServiceControl {
    private static final String TIMEOUT_SECONDS = "60";

    @Override
    public State state() throws IOException {
        return switch (property("ActiveState")) {
            case "active" -> State.RUNNING;
            case "activating", "failed" -> State.CRASHED;
            default -> State.STOPPED;
        };
    }

    @Override
    public void start() throws IOException {
        run("start");
    }

    @Override
    public void stop() throws IOException {
        run("stop");
        // A process that had to be killed leaves the unit failed, which would count as a crash.
        if (state() == State.CRASHED) {
            run("reset-failed");
        }
    }

    @Override
    public boolean startsAtBoot() throws IOException {
        return property("UnitFileState").equals("enabled");
    }

    @Override
    public void setStartsAtBoot(boolean on) throws IOException {
        run(on ? "enable" : "disable");
    }

    @Override
    public String logCommand() {
        return "journalctl -u %s -n 30".formatted(name);
    }

    /** The last line, because warnings may precede it. */
    private String property(String key) throws IOException {
        String output = run("show", "--value", "--property=" + key);
        return output.substring(output.lastIndexOf('\n') + 1);
    }

    private String run(String... arguments) throws IOException {
        Program.Result result =
                Program.of("timeout", TIMEOUT_SECONDS, "systemctl")
                        .arguments(List.of(arguments))
                        .arguments(List.of(name + ".service"))
                        .mergeErrors()
                        .run(Deadline.UNLIMITED);
        String output = result.output().strip();
        if (!result.succeeded()) {
            String reason = output.isEmpty() ? "systemd does not answer" : output;
            throw new IOException(
                    "systemctl %s %s.service failed: %s".formatted(arguments[0], name, reason));
        }
        return output;
    }
}
