package safekit.lab.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import safekit.lab.host.Lab;
import safekit.lab.host.LabHost;

/**
 * The lab's power switch, behind the part of the vCenter REST API that {@code fence_vmware_rest}
 * uses. It listens on the lab's client host. Like a careless device, it repeats a wrong password in
 * its error message.
 */
final class Hypervisor implements AutoCloseable {
    static final String USER = "fencer";

    /** A machine that is always off. */
    static final String SPARE = "spare";

    private static final Pattern STOP = Pattern.compile("POST /rest/vcenter/vm/(\\w+)/power/stop");
    private static final String BASIC = "Authorization: Basic ";
    private static final String SESSION = "lab-session";

    private record Response(int status, String json) {}

    private final Lab lab;
    private final ServerSocket listener;
    private final List<String> poweredOff = new CopyOnWriteArrayList<>();
    private volatile String password = "";

    Hypervisor(Lab lab) {
        this.lab = lab;
        InetAddress address = lab.client().addresses(1).getFirst();
        listener = lab.client().network().call(() -> new ServerSocket(0, 10, address));
        lab.client().network().start("hypervisor", this::serve);
    }

    String address() {
        return listener.getInetAddress().getHostAddress();
    }

    int port() {
        return listener.getLocalPort();
    }

    void accept(String onlyPassword) {
        password = onlyPassword;
    }

    /** The hosts that were powered off since the last call. */
    List<String> takePoweredOff() {
        List<String> hosts = List.copyOf(poweredOff);
        poweredOff.clear();
        return hosts;
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                socket.setSoTimeout(5000);
                exchange(socket);
            } catch (IOException | UncheckedIOException lost) {
                // The listener was closed, or the agent was killed or lost its power.
                System.out.println("hypervisor: " + lost);
            }
        }
    }

    private void exchange(Socket socket) throws IOException {
        var reader = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        List<String> head = reader.lines().takeWhile(line -> !line.isEmpty()).toList();
        if (head.isEmpty()) {
            return;
        }
        Response response = answer(head.getFirst().replaceFirst(" HTTP/.*", ""), head);
        String text =
                "HTTP/1.1 %d -\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(response.status(), response.json().length(), response.json());
        socket.getOutputStream().write(text.getBytes(UTF_8));
    }

    private Response answer(String request, List<String> head) {
        if (request.equals("POST /rest/com/vmware/cis/session")) {
            return login(head);
        }
        if (!head.contains("vmware-api-session-id: " + SESSION)) {
            return refusal("not logged in");
        }
        Matcher stop = STOP.matcher(request);
        if (stop.matches()) {
            for (LabHost host : lab.hosts()) {
                if (host.name().equals(stop.group(1))) {
                    poweredOff.add(host.name());
                    host.powerOff();
                }
            }
        }
        return new Response(200, request.startsWith("GET ") ? machines(request) : "");
    }

    private Response login(List<String> head) {
        String credentials =
                head.stream()
                        .filter(line -> line.startsWith(BASIC))
                        .map(line -> Base64.getDecoder().decode(line.substring(BASIC.length())))
                        .map(bytes -> new String(bytes, UTF_8))
                        .collect(Collectors.joining());
        return credentials.equals(USER + ":" + password)
                ? new Response(200, "{\"value\":\"" + SESSION + "\"}")
                : refusal("no account " + credentials);
    }

    private static Response refusal(String message) {
        return new Response(
                401, "{\"value\":{\"messages\":[{\"default_message\":\"" + message + "\"}]}}");
    }

    private String machines(String request) {
        if (request.endsWith("=" + SPARE)) {
            return "{\"value\":[{\"vm\":\"spare\",\"power_state\":\"POWERED_OFF\"}]}";
        }
        return lab.hosts().stream()
                .filter(host -> !request.contains("?") || request.endsWith("=" + host.name()))
                .map(host ->
                        "{\"vm\":\"%1$s\",\"name\":\"%1$s\",\"power_state\":\"%2$s\"}"
                                .formatted(host.name(), host.isOn() ? "POWERED_ON" : "POWERED_OFF"))
                .collect(Collectors.joining(",", "{\"value\":[", "]}"));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
