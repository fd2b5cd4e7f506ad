package safekit.core.config.init;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.checker.HttpTarget;
import safekit.core.config.module.checker.HttpUrl;

/** Turns the URL at which clients reach an application into its HTTP checker. */
public final class UrlCheck {
    private static final Duration TRIAL_TIMEOUT = Duration.ofSeconds(5);

    private UrlCheck() {}

    /**
     * The checker asks this node, whatever the DNS says about the URL's host. It does not verify
     * the certificate, which a failover could not repair.
     *
     * @return null if the text is no URL
     */
    public static @Nullable String checker(String typed, boolean mirror, boolean ipv6) {
        HttpUrl url = parse(typed);
        if (url == null) {
            return null;
        }
        boolean loopback = isLoopback(url);
        String vip = ipv6 ? "[%VIRTUAL_IP%]" : "%VIRTUAL_IP%";
        String server =
                loopback ? url.authority() : (mirror ? vip : "localhost") + ":" + url.port();
        return """
        <http ident="site" when="%s" action="restart">
          <to url="%s://%s%s"%s%s interval="5s"/>
        </http>\
        """
                .formatted(
                        mirror ? "prim" : "both",
                        url.secure() ? "https" : "http",
                        server,
                        FilledTemplate.escaped(url.encodedPath()),
                        url.address().isName() && !loopback
                                ? " host=\"" + url.authority() + "\""
                                : "",
                        url.secure() ? " verify=\"off\"" : "");
    }

    /**
     * The same page on this node, before it has the virtual IP address.
     *
     * @return null if the text is no URL
     */
    public static @Nullable HttpTarget trial(String typed) {
        HttpUrl url = parse(typed);
        if (url == null) {
            return null;
        }
        String server = isLoopback(url) ? url.authority() : "localhost:" + url.port();
        return new HttpTarget(
                (url.secure() ? "https://" : "http://") + server + url.encodedPath(),
                url.authority(),
                HttpTarget.ANY_SUCCESS,
                "",
                false,
                TRIAL_TIMEOUT,
                TRIAL_TIMEOUT);
    }

    private static @Nullable HttpUrl parse(String typed) {
        return HttpUrl.parse(typed.contains("://") ? typed : "http://" + typed.strip());
    }

    private static boolean isLoopback(HttpUrl url) {
        return url.address().host().matches("localhost|127\\.[\\d.]+|::1");
    }
}
