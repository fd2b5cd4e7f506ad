package safekit.cli;

import java.util.List;
import safekit.api.Operation;
import safekit.api.Parameter;
import safekit.api.catalog.BackupOperations;
import safekit.api.catalog.BucketOptions;

/**
 * Adds the credentials of a bucket or a backup repository to a request. They come from the usual
 * environment variables or from a prompt, so they never appear on a command line.
 */
final class Credentials {
    private Credentials() {}

    /**
     * Whether the operation may need any. It compares names, so that other commands load no further
     * class.
     */
    static boolean concern(Operation<?> operation) {
        return List.of(
                        "arbiter add",
                        "init",
                        "init verify",
                        "backup set",
                        "compare arbiter",
                        "compare backup")
                .contains(operation.name());
    }

    /**
     * @param words the {@code key=value} words of the request
     */
    static void addTo(List<String> words) throws UsageError {
        if (words.stream()
                .anyMatch(word -> word.matches("(?i)(node|arbiter|repository)=\\s*s3://.*"))) {
            add(words, BucketOptions.ACCESS_KEY, "AWS_ACCESS_KEY_ID", "Access key ID");
            add(words, BucketOptions.SECRET_KEY, "AWS_SECRET_ACCESS_KEY", "Secret access key");
        }
        addPasswordTo(words);
    }

    private static void add(
            List<String> words, Parameter<String> secret, String variable, String prompt) {
        String value = System.getenv(variable);
        words.add(
                secret.key()
                        + "="
                        + (value != null ? value : ask(prompt + " (empty keeps a stored one)")));
    }

    /** A typing error here would make the backups useless, so the prompt is repeated. */
    private static void addPasswordTo(List<String> words) throws UsageError {
        if (words.stream().noneMatch(word -> word.startsWith("repository="))) {
            return;
        }
        String password = System.getenv("RESTIC_PASSWORD");
        if (password == null) {
            password = ask("Password of the repository (empty keeps a stored one)");
            if (!password.isEmpty() && !password.equals(ask("Retype the password"))) {
                throw new UsageError("the passwords do not match; nothing was changed");
            }
        }
        words.add(BackupOperations.PASSWORD.key() + "=" + password);
    }

    private static String ask(String prompt) {
        return Terminal.isInput() ? Terminal.readSecret(prompt) : "";
    }
}
