package safekit.node.admin.platform.operation;

import static safekit.api.CommandFailed.invalid;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import safekit.api.CommandFailed;
import safekit.api.Parameter;
import safekit.api.catalog.BucketOptions;
import safekit.core.base.BucketUrl;
import safekit.node.bucket.BucketAccess;

/** Reads and checks the {@link BucketOptions} of a call. */
public final class BucketArguments {
    private static final Pattern SERVER =
            Pattern.compile(
                    "(?:(https?)://)?([a-z0-9.-]+|\\[[0-9a-f:.]+])(?::([1-9][0-9]{0,4}))?/*");
    private static final int MAX_PORT = 65_535;

    private BucketArguments() {}

    public static BucketUrl url(String typed) throws CommandFailed {
        BucketUrl url = BucketUrl.parse(typed);
        if (url == null) {
            throw invalid("a bucket is written as " + BucketUrl.EXPECTED)
                    .advise("give its server with --endpoint");
        }
        return url;
    }

    /**
     * @param stored supplies what the call leaves out
     */
    public static BucketAccess access(Call call, BucketAccess stored) throws CommandFailed {
        warnOfEmpty(call, BucketOptions.ENDPOINT, stored.endpoint(), "give the new one");
        warnOfEmpty(call, BucketOptions.REGION, stored.region(), "give the new one");
        warnOfEmpty(call, BucketOptions.PROXY, stored.proxy(), "--proxy none removes it");
        String endpoint = value(call, BucketOptions.ENDPOINT, stored.endpoint());
        String proxy = value(call, BucketOptions.PROXY, stored.proxy());
        var access =
                new BucketAccess(
                        server(endpoint, "https", "--endpoint"),
                        value(call, BucketOptions.REGION, stored.region()),
                        proxy.equalsIgnoreCase("none") ? "" : server(proxy, "http", "--proxy"),
                        value(call, BucketOptions.ACCESS_KEY, stored.accessKey()),
                        value(call, BucketOptions.SECRET_KEY, stored.secretKey()));
        if (!access.region().matches("[A-Za-z0-9]+(-[A-Za-z0-9]+){0,8}")) {
            throw invalid("--region needs a name such as eu-west-3");
        }
        if (access.proxy().startsWith("https:")) {
            throw invalid("--proxy needs a URL that begins with http://");
        }
        if (!access.accessKey().matches("\\p{Graph}+")
                || !access.secretKey().matches("\\p{Graph}+")) {
            throw invalid(
                            "the bucket needs an access key ID and a secret access key, both in ASCII without spaces")
                    .advise(
                            "run the command on a terminal, or export AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
        }
        return access;
    }

    /**
     * For a call that names no bucket. Keys are left out, because they come from the environment.
     */
    public static void warnIgnored(Call call) {
        call.warnIgnored(
                "without a bucket",
                BucketOptions.ENDPOINT,
                BucketOptions.REGION,
                BucketOptions.PROXY);
    }

    /** The console sends each field of its form, also the empty ones. */
    private static void warnOfEmpty(
            Call call, Parameter<String> option, String stored, String advice) {
        if (call.has(option)
                && call.text(option).isBlank()
                && !stored.isEmpty()
                && !call.caller().isWebUser()) {
            call.warnWithLabel(
                    "an empty %s keeps %s: %s".formatted(option.option(), stored, advice));
        }
    }

    private static String value(Call call, Parameter<String> parameter, String stored) {
        String typed = call.text(parameter).strip();
        return typed.isEmpty() ? stored : typed;
    }

    /** Leaves out a default port, which clients and signers treat differently. */
    private static String server(String typed, String usualScheme, String option)
            throws CommandFailed {
        if (typed.isEmpty()) {
            return "";
        }
        Matcher parts = SERVER.matcher(typed.toLowerCase(Locale.ROOT));
        CommandFailed wrong =
                invalid(
                        "%s needs %s://HOST or %2$s://HOST:PORT, without a path or a password"
                                .formatted(option, usualScheme));
        if (!parts.matches()) {
            throw wrong;
        }
        String scheme = Objects.requireNonNullElse(parts.group(1), usualScheme);
        int usualPort = scheme.equals("https") ? 443 : 80;
        int port = parts.group(3) == null ? usualPort : Integer.parseInt(parts.group(3));
        if (port > MAX_PORT) {
            throw wrong;
        }
        try {
            int shown = port == usualPort ? -1 : port;
            return new URI(scheme, null, parts.group(2), shown, null, null, null).toString();
        } catch (URISyntaxException e) {
            throw wrong.because(e.getReason());
        }
    }
}
