package safekit.node.admin.notification;

import static safekit.api.catalog.NotificationOperations.ARGUMENTS;
import static safekit.api.catalog.NotificationOperations.CA;
import static safekit.api.catalog.NotificationOperations.CA_FILE;
import static safekit.api.catalog.NotificationOperations.COMMAND;
import static safekit.api.catalog.NotificationOperations.DELAY;
import static safekit.api.catalog.NotificationOperations.EVENTS;
import static safekit.api.catalog.NotificationOperations.FORMAT;
import static safekit.api.catalog.NotificationOperations.FROM;
import static safekit.api.catalog.NotificationOperations.HOST;
import static safekit.api.catalog.NotificationOperations.KEEPALIVE;
import static safekit.api.catalog.NotificationOperations.KEYS;
import static safekit.api.catalog.NotificationOperations.LEVELS;
import static safekit.api.catalog.NotificationOperations.LOGIN;
import static safekit.api.catalog.NotificationOperations.MODULES;
import static safekit.api.catalog.NotificationOperations.PASSWORD;
import static safekit.api.catalog.NotificationOperations.PORT;
import static safekit.api.catalog.NotificationOperations.PROTOCOL;
import static safekit.api.catalog.NotificationOperations.PROXY;
import static safekit.api.catalog.NotificationOperations.SECRET;
import static safekit.api.catalog.NotificationOperations.TEMPLATE;
import static safekit.api.catalog.NotificationOperations.TO;
import static safekit.api.catalog.NotificationOperations.TOKEN;
import static safekit.api.catalog.NotificationOperations.URL;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import safekit.api.Parameter;
import safekit.core.diagnostics.notification.BodyTemplate;
import safekit.core.diagnostics.notification.InvalidTarget;
import safekit.core.diagnostics.notification.Selection;
import safekit.core.diagnostics.notification.Target;
import safekit.core.diagnostics.notification.Target.Mail;
import safekit.core.diagnostics.notification.Target.Program;
import safekit.core.diagnostics.notification.Target.Webhook;
import safekit.core.diagnostics.notification.TargetRules;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Json;

/**
 * Makes a target from the arguments of a call. What the call leaves out is kept.
 *
 * @param old null for a new target
 */
record TargetArguments(Call call, @Nullable Target old, Encryption secrets) {
    private static final int MAX_LENGTH = 4096;

    /** Gives a secret the form in which a target stores it. */
    interface Encryption {
        /**
         * @param former the stored form of the secret that it replaces; empty if there is none
         */
        String encrypt(String secret, String former) throws IOException;
    }

    Target target(String name, String type) throws IOException, InvalidTarget {
        Mail mail = type.equals("mail") ? mail(old == null ? null : old.mail()) : null;
        Webhook webhook =
                type.equals("webhook") ? webhook(old == null ? null : old.webhook()) : null;
        Program program =
                type.equals("program") ? program(old == null ? null : old.program()) : null;
        boolean forPeople =
                new Target(name, Selection.FOR_PEOPLE, 0, 0, mail, webhook, program).forPeople();
        Selection usual = forPeople ? Selection.FOR_PEOPLE : Selection.FOR_PROGRAMS;
        Selection former = old == null ? usual : old.selection();
        List<String> events = TargetRules.items(given(EVENTS, former.events()));
        Selection selection =
                TargetRules.selection(
                        events.isEmpty() ? usual.events() : events,
                        given(MODULES, former.modules()),
                        given(LEVELS, former.levels()),
                        given(KEYS, former.keys().stream().map(String::valueOf).toList()));
        if (call.has(EVENTS)
                && selection.events().size() > 1
                && selection.events().contains("none")) {
            call.warnWithLabel("none has no effect beside other --events");
        }
        int delay =
                old != null && old.forPeople() == forPeople
                        ? old.delaySeconds()
                        : forPeople ? Target.DEFAULT_DELAY_SECONDS : 0;
        return new Target(
                name,
                selection,
                TargetRules.delay(given(DELAY, delay)),
                TargetRules.keepalive(given(KEEPALIVE, old == null ? 0 : old.keepaliveSeconds())),
                mail,
                webhook,
                program);
    }

    private <T> T given(Parameter<T> parameter, T former) throws InvalidTarget {
        T value = Objects.requireNonNullElse(call.find(parameter), former);
        if (call.has(parameter) && value.toString().length() > MAX_LENGTH) {
            throw new InvalidTarget(
                    "%s is longer than %d characters".formatted(parameter.option(), MAX_LENGTH));
        }
        return value;
    }

    private void require(Parameter<?>... parameters) throws InvalidTarget {
        for (Parameter<?> each : parameters) {
            if (!call.has(each)) {
                throw new InvalidTarget(
                        "a new target needs %s %s".formatted(each.option(), each.label()));
            }
        }
    }

    private Mail mail(@Nullable Mail known) throws IOException, InvalidTarget {
        if (known == null) {
            require(HOST, FROM, TO);
        }
        Mail former =
                known != null ? known : new Mail("", 0, Mail.STARTTLS, "", List.of(), "", "", "");
        String protocol = given(PROTOCOL, former.protocol());
        if (protocol.equals(Mail.PLAIN)) {
            call.warnIgnored("without TLS", CA_FILE);
        }
        String user = given(LOGIN, former.user());
        boolean keepsPort =
                known != null && protocol.equals(Mail.TLS) == former.protocol().equals(Mail.TLS);
        int port = keepsPort ? former.port() : TargetRules.defaultPort(protocol, !user.isEmpty());
        Mail mail =
                TargetRules.mail(
                        new Mail(
                                given(HOST, former.host()).strip(),
                                given(PORT, port),
                                protocol,
                                given(FROM, former.sender()).strip(),
                                TargetRules.items(given(TO, former.recipients())),
                                "",
                                "",
                                ca(former.ca())));
        if (user.isEmpty()) {
            if (!call.text(PASSWORD).isEmpty()) {
                throw new InvalidTarget("a password needs an account: add --login USER");
            }
            return mail;
        }
        String password =
                call.has(PASSWORD)
                        ? secrets.encrypt(given(PASSWORD, ""), former.encryptedPassword())
                        : former.encryptedPassword();
        if (password.isEmpty()) {
            throw new InvalidTarget("the login needs a password: add --password - to type it");
        }
        if (protocol.equals(Mail.PLAIN)) {
            call.warnWithLabel("with the protocol smtp, the password is sent unencrypted.");
        }
        return mail.withLogin(user, password);
    }

    private Webhook webhook(@Nullable Webhook known) throws IOException, InvalidTarget {
        if (known == null) {
            require(URL);
        }
        Webhook former =
                known != null ? known : new Webhook(Webhook.JSON, "", "", "", "", "", "", "");
        boolean newTemplate = !call.text(TEMPLATE).isBlank();
        String format = given(FORMAT, newTemplate ? Webhook.TEMPLATE : former.format());
        if (newTemplate && !format.equals(Webhook.TEMPLATE)) {
            throw new InvalidTarget("a template cannot be combined with the format " + format);
        }
        String template =
                format.equals(Webhook.TEMPLATE) ? template(given(TEMPLATE, former.template())) : "";
        String origin = call.has(URL) ? origin(call.get(URL).strip()) : former.origin();
        String proxy = TargetRules.proxy(given(PROXY, former.proxy()));
        String ca = ca(former.ca());
        if (origin.startsWith("http://")) {
            call.warnIgnored("without TLS", CA_FILE);
        }
        checkKeys(call.text(SECRET).strip(), call.text(TOKEN).strip());
        return new Webhook(
                format,
                origin,
                secret(URL, former.encryptedUrl()),
                secret(SECRET, former.encryptedSecret()),
                secret(TOKEN, former.encryptedToken()),
                template,
                proxy,
                ca);
    }

    private String secret(Parameter<String> parameter, String former)
            throws IOException, InvalidTarget {
        return call.has(parameter) ? secrets.encrypt(given(parameter, "").strip(), former) : former;
    }

    private static void checkKeys(String secret, String token) throws InvalidTarget {
        if (!token.matches("[!-~]*")) {
            throw new InvalidTarget("the token must be one word of ASCII characters");
        }
        try {
            if (secret.startsWith("whsec_")
                    && Base64.getDecoder().decode(secret.substring("whsec_".length())).length
                            == 0) {
                throw new InvalidTarget("the secret has nothing after whsec_");
            }
        } catch (IllegalArgumentException e) {
            throw new InvalidTarget("the secret begins with whsec_, but the rest is not Base64");
        }
    }

    private static String origin(String url) throws InvalidTarget {
        URI uri;
        try {
            uri = new URI(url);
        } catch (URISyntaxException e) {
            throw new InvalidTarget("the URL is invalid at character " + (e.getIndex() + 1));
        }
        String scheme = Objects.requireNonNullElse(uri.getScheme(), "").toLowerCase(Locale.ROOT);
        if (!scheme.matches("https?") || uri.getHost() == null || uri.getPort() > 65_535) {
            throw new InvalidTarget("the URL must have the form http[s]://HOST[:PORT]/PATH");
        }
        return scheme + "://" + uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort());
    }

    private static String template(String given) throws InvalidTarget {
        String template = given.strip().replaceAll("\\s*\\R\\s*", " ");
        if (template.isEmpty()) {
            throw new InvalidTarget("the format template needs --template JSON");
        }
        try {
            var _ = Json.readObject(new BodyTemplate(template).fill("a b", "a b", "a b", "a b"));
        } catch (IOException e) {
            throw new InvalidTarget(
                    "the template must be a JSON object with the placeholders inside strings, such as {\"content\":\"{{title}}\"}: "
                            + e.getMessage());
        }
        return template;
    }

    private Program program(@Nullable Program known) throws InvalidTarget {
        if (known == null) {
            require(COMMAND);
        }
        String path = given(COMMAND, known == null ? "" : known.path()).strip();
        if (!path.startsWith("/")) {
            throw new InvalidTarget("--command must be an absolute path");
        }
        if (!Files.isRegularFile(Path.of(path)) || !Files.isExecutable(Path.of(path))) {
            throw new InvalidTarget(
                    path
                            + " is not an executable file on this node"
                            + (path.contains(" ") ? "; give each argument with --arg" : ""));
        }
        return new Program(path, given(ARGUMENTS, known == null ? List.of() : known.arguments()));
    }

    private String ca(String former) throws IOException, InvalidTarget {
        if (call.has(CA_FILE)) {
            return call.get(CA_FILE).isEmpty()
                    ? ""
                    : TargetRules.certificates(LocalTargets.read(call.path(CA_FILE)));
        }
        if (call.has(CA)) {
            return call.get(CA).length == 0 ? "" : TargetRules.certificates(call.get(CA));
        }
        return former;
    }
}
