package safekit.core.diagnostics.notification;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import safekit.core.config.Spelling;
import safekit.core.web.ExternalText;

/** The settings of safenotif_conf.json, by their paths such as {@code smtp.host}. */
public final class MailFile {
    private static final String SENDER = "emailNotifications.sender";
    private static final String RECIPIENTS = "emailNotifications.recipients";
    private static final String DELAY = "emailNotifications.delaySeconds";
    private static final String EVENTS = "emailNotifications.events";
    private static final String MODULES = "emailNotifications.modules";
    private static final String LEVELS = "emailNotifications.levels";
    private static final String KEYS = "emailNotifications.keys";
    private static final String HOST = "smtp.host";
    private static final String PORT = "smtp.port";
    private static final String PROTOCOL = "smtp.protocol";
    private static final String CA_FILE = "smtp.expert.caCertificateFile";
    private static final List<String> KNOWN =
            List.of(
                    SENDER,
                    RECIPIENTS,
                    DELAY,
                    EVENTS,
                    MODULES,
                    LEVELS,
                    KEYS,
                    HOST,
                    PORT,
                    PROTOCOL,
                    CA_FILE);

    private final Map<String, Object> values = new LinkedHashMap<>();

    /**
     * @param json the parsed file
     */
    public MailFile(Map<String, Object> json) {
        flatten("", json);
    }

    private void flatten(String prefix, Map<?, ?> object) {
        object.forEach((key, value) -> {
            if (value instanceof Map<?, ?> inner) {
                flatten(prefix + key + ".", inner);
            } else if (value != null) {
                values.put(prefix + key, value);
            }
        });
    }

    /** The path of the CA file; empty if there is none. */
    public String caFile() {
        return Objects.toString(values.get(CA_FILE), "").strip();
    }

    /** A warning for each setting that has no effect. */
    public List<String> warnings() {
        var warnings = new ArrayList<String>();
        for (String key : values.keySet()) {
            if (!KNOWN.contains(key)) {
                String hint = Spelling.hint(key, KNOWN);
                String warning =
                        "the unknown setting " + ExternalText.printable(key) + " is ignored";
                warnings.add(hint.isEmpty() ? warning : warning + "; " + hint);
            }
        }
        return warnings;
    }

    public Target target(String user, String encryptedPassword, String ca) throws InvalidTarget {
        String protocol =
                TargetRules.choice(
                        "a value of " + PROTOCOL,
                        required(PROTOCOL),
                        List.of(Target.Mail.PLAIN, Target.Mail.STARTTLS, Target.Mail.TLS));
        var mail =
                new Target.Mail(
                        required(HOST),
                        number(PORT, TargetRules.defaultPort(protocol, false)),
                        protocol,
                        required(SENDER),
                        TargetRules.items(list(RECIPIENTS)),
                        user,
                        encryptedPassword,
                        ca);
        Selection selection =
                TargetRules.selection(
                        values.containsKey(EVENTS) ? list(EVENTS) : Selection.FOR_PEOPLE.events(),
                        list(MODULES),
                        list(LEVELS),
                        list(KEYS));
        int delay = TargetRules.delay(number(DELAY, Target.DEFAULT_DELAY_SECONDS));
        return new Target(Target.OF_FILE, selection, delay, 0, TargetRules.mail(mail), null, null);
    }

    private String required(String key) throws InvalidTarget {
        String value = Objects.toString(values.get(key), "").strip();
        if (value.isEmpty()) {
            throw new InvalidTarget(key + " is missing or empty");
        }
        return value;
    }

    private int number(String key, int fallback) throws InvalidTarget {
        String value = Objects.toString(values.get(key), String.valueOf(fallback)).strip();
        if (!value.matches("[0-9]{1,9}")) {
            throw new InvalidTarget(key + " must be a whole number");
        }
        return Integer.parseInt(value);
    }

    private List<String> list(String key) {
        Object value = values.getOrDefault(key, List.of());
        return value instanceof List<?> items
                ? items.stream().map(String::valueOf).toList()
                : List.of(value.toString());
    }
}
