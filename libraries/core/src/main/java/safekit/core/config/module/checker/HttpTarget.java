package safekit.core.config.module.checker;

import java.time.Duration;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import safekit.core.config.xml.ElementReader;
import safekit.core.config.xml.Setting;

/**
 * The {@code <to>} of an HTTP checker.
 *
 * @param host the name for the Host header and for TLS; empty for that of the URL
 * @param status the accepted codes and ranges, separated by commas
 * @param text what the body must contain; may be empty
 */
public record HttpTarget(
        @Setting(name = "url", required = true) String url,
        @Setting(name = "host") String host,
        @Setting(name = "status", byDefault = HttpTarget.ANY_SUCCESS) String status,
        @Setting(name = "text") String text,
        @Setting(name = "verify", byDefault = "on") boolean verify,
        @Setting(name = "interval", byDefault = "10") Duration interval,
        @Setting(name = "timeout", byDefault = "5") Duration timeout) {
    public static final String ANY_SUCCESS = "200-399";

    private static final Pattern RANGE =
            Pattern.compile("\\s*([1-5]\\d\\d)\\s*(?:-\\s*([1-5]\\d\\d)\\s*)?");

    /** Reports the attributes that are invalid. Returns whether the URL is usable. */
    boolean check(ElementReader to) {
        boolean usable = HttpUrl.parse(url) != null;
        to.expect("url", usable || url.isEmpty(), HttpUrl.EXPECTED);
        to.expect(
                "host",
                host.matches("([\\w.-]+(:\\d{1,5})?)?"),
                "a host name such as www.example.com");
        to.expect(
                "status",
                ranges().allMatch(each -> each.matches() && first(each) <= last(each)),
                "HTTP status codes such as 200 or 200-299,401");
        return usable;
    }

    public HttpUrl location() {
        return Objects.requireNonNull(HttpUrl.parse(url), url);
    }

    public Checker.Target connection() {
        return new Checker.Target(location().address(), location().port(), interval, timeout);
    }

    public boolean accepts(int code) {
        return ranges().anyMatch(
                        each -> each.matches() && first(each) <= code && code <= last(each));
    }

    /**
     * Any other list of statuses says itself whether a redirect is a success. An explicit default
     * cannot, because safeconf.xml has always had the attribute, whoever chose its value.
     */
    public boolean followsRedirects() {
        return status.strip().equals(ANY_SUCCESS);
    }

    private Stream<Matcher> ranges() {
        return Stream.of(status.split(",", -1)).map(RANGE::matcher);
    }

    private static int first(Matcher range) {
        return Integer.parseInt(range.group(1));
    }

    private static int last(Matcher range) {
        return range.group(2) == null ? first(range) : Integer.parseInt(range.group(2));
    }
}
