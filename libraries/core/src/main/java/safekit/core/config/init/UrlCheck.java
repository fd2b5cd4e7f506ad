package safekit.core.config.init;

import org.jspecify.annotations.Nullable;
import safekit.core.config.module.FilledTemplate;
import safekit.core.config.module.checker.HttpUrl;

/** Turns the URL at which clients reach an application into its HTTP checker. */
public final class UrlCheck {
    private UrlCheck() {}

    /**
     * The checker asks this node, whatever the DNS says about the URL's host. It does not verify
     * the certificate, which a failover could not repair.
     *
     * @return null if the text is no URL
     */
    public static @Nullable String checker(String typed, boolean mirror, boolean ipv6) {
        HttpUrl url = HttpUrl.parse(typed.contains("://") ? typed : "http://" + typed.strip());
        if (url == null) {
            return null;
        }
        String host = url.address().host();
        boolean loopback = host.matches("localhost|127\\.[\\d.]+|::1");
        String vip = ipv6 ? "[%VIRTUAL_IP%]" : "%VIRTUAL_IP%";
        String server =
                loopback ? url.authority() : (mirror ? vip : "localhost") + ":" + url.port();
        return """
     <http ident="site" when="%s" action="restart">
       <to url="%s://%s%s"%s%s interval="5s"/>
     </http>"""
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
}
