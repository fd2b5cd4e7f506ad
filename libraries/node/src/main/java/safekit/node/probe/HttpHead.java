package safekit.node.probe;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The head of an HTTP response.
 *
 * @param status 0 if the response is not HTTP
 */
record HttpHead(int status, List<String> lines) {
    private static final int MAX_LENGTH = 65_536;
    private static final String END = "\r\n\r\n";
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})( .*)?");

    /** Leaves the body in the stream. */
    static HttpHead read(BufferedInputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf(END, head.length() - END.length()) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the answer ends within its head");
            }
            if (head.append((char) next).length() > MAX_LENGTH) {
                return new HttpHead(0, List.of());
            }
        }
        List<String> lines = head.toString().lines().toList();
        Matcher status = STATUS.matcher(lines.getFirst());
        return new HttpHead(status.matches() ? Integer.parseInt(status.group(1)) : 0, lines);
    }

    Optional<String> header(String name) {
        return lines.stream()
                .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst();
    }
}
