package safekit.node.admin.drill;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.problem.Text;
import safekit.core.ha.drill.Drill;
import safekit.core.ha.drill.DrillPlan;
import safekit.linux.concurrent.Deadline;
import safekit.node.home.Home;
import safekit.node.probe.Probe;
import safekit.node.setup.ActiveConfig;

/** Tests the application as a client would. */
final class DrillProbe {
    private static final int CONNECT_MILLIS = 1000;
    private static final int COMMAND_SECONDS = 10;
    private static final int MAX_QUOTED_BYTES = 300;

    private DrillProbe() {}

    /** Returns why the application has not answered; null if it has. */
    static @Nullable String failure(Home home, Drill drill, String command) throws IOException {
        String address = drill.setup().address();
        Integer port = drill.setup().port();
        if (address == null || port == null) {
            return run(home, drill, command);
        }
        for (Checker.Http page :
                DrillPlan.pages(ActiveConfig.read(home.module(drill.setup().module())), address)) {
            Probe.Answer answer =
                    page.to().location().port() == port
                            ? Probe.of(page, home.authorities()).result()
                            : Probe.UP;
            if (!answer.good()) {
                return answer.why();
            }
        }
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
            return null;
        } catch (IOException e) {
            return Objects.requireNonNullElse(e.getMessage(), e.toString());
        }
    }

    /** The pages whose answer passes the probe without proving that the application works. */
    static List<Text> unproven(Home home, Drill.Setup setup) throws IOException {
        String address = setup.address();
        if (address == null || setup.port() == null) {
            return List.of();
        }
        var notes = new ArrayList<Text>();
        for (Checker.Http page :
                DrillPlan.pages(ActiveConfig.read(home.module(setup.module())), address)) {
            Probe.Answer answer = Probe.of(page, home.authorities()).result();
            if (answer.isBroken()) {
                notes.add(Text.phrase("probe.unproven", page.resource(), answer.reason()));
            }
        }
        return notes;
    }

    private static @Nullable String run(Home home, Drill drill, String command) throws IOException {
        // boundcmd ends the command even if safeadmin dies meanwhile.
        String boundcmd = home.bin().resolve("boundcmd").toString();
        var builder = new ProcessBuilder(boundcmd, "" + COMMAND_SECONDS, "sh", "-c", command);
        builder.directory(Path.of("/").toFile()).redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        environment.put("SAFEMODULE", drill.setup().module());
        environment.put("DRILL_ID", "" + drill.setup().id());
        environment.put("DRILL_STEP", drill.steps().getLast().step().name());
        environment.put("DRILL_ADDRESS", Objects.requireNonNullElse(drill.setup().address(), ""));
        // Not a pipe, which a background process of the command could keep open.
        Path file = Files.createTempFile("safekit-probe", null);
        try (InputStream output = Files.newInputStream(file)) {
            Deadline limit = Deadline.after(Duration.ofSeconds(COMMAND_SECONDS));
            Process process = builder.redirectOutput(file.toFile()).start();
            Files.delete(file);
            process.getOutputStream().close();
            int code = process.onExit().join().exitValue();
            if (code == 0) {
                return null;
            }
            boolean late = limit.hasPassed();
            String end = late ? "timeout after " + COMMAND_SECONDS + " s" : "exit code " + code;
            String text =
                    new String(output.readNBytes(MAX_QUOTED_BYTES), StandardCharsets.UTF_8).strip();
            return text.isEmpty() ? end : text + " (" + end + ")";
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
