package safekit.node.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The head of an HTTP response.
 *
 * @param status 0 if the response is not HTTP
 */
record HttpHead(int status, List<String> lines) {
    private static final int MAX_LENGTH = 65_536;
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final String START = "HTTP/";
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})( .*)?");

    /** The start of a SETTINGS or GOAWAY frame, or of the status line that some servers send. */
    private static final Pattern HTTP_2 = Pattern.compile("(?s)\\x00\\x00.[\\x04\\x07].*|HTTP/2.*");

    /** Skips interim responses such as 103 Early Hints, and leaves the body in the stream. */
    static HttpHead read(BufferedInputStream in) throws IOException {
        HttpHead head;
        do {
            head = readOne(in);
        } while (head.status / 100 == 1 && head.status != SWITCHING_PROTOCOLS);
        return head;
    }

    private static HttpHead readOne(BufferedInputStream in) throws IOException {
        var head = new StringBuilder();
        while (!endsWith(head, "\n\r\n") && !endsWith(head, "\n\n")) {
            int next = in.read();
            if (next < 0 && startsLikeHttp(head)) {
                throw new EOFException("the answer ends within its head");
            }
            // Another protocol may never send an empty line.
            if (next < 0
                    || head.append((char) next).length() > MAX_LENGTH
                    || (head.length() == START.length() && !startsLikeHttp(head))) {
                return new HttpHead(0, List.of(head.toString()));
            }
        }
        List<String> lines =
                new String(head.toString().getBytes(ISO_8859_1), UTF_8).lines().toList();
        Matcher status = STATUS.matcher(lines.getFirst());
        return new HttpHead(status.matches() ? Integer.parseInt(status.group(1)) : 0, lines);
    }

    private static boolean startsLikeHttp(StringBuilder head) {
        return START.startsWith(head.substring(0, Math.min(head.length(), START.length())));
    }

    private static boolean endsWith(StringBuilder head, String end) {
        return head.indexOf(end, head.length() - end.length()) >= 0;
    }

    boolean isHttp2() {
        return HTTP_2.matcher(lines.getFirst()).matches();
    }

    /** Where this response redirects to. */
    Optional<String> location() {
        return status / 100 == 3 ? header("Location") : Optional.empty();
    }

    Optional<String> header(String name) {
        return headers(name).findFirst();
    }

    Stream<String> headers(String name) {
        return lines.stream()
                .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(line -> line.substring(name.length() + 1).strip());
    }
}
