package safekit.cli;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import safekit.api.Operation;
import safekit.api.Parameter;
import safekit.api.catalog.ClusterOperations;

/** Prompts for a command's password, and keeps it out of the command log. */
final class Secrets {
    private static final String MASK = "***";

    private final Operation<?> operation;
    private final List<Parameter<?>> options = new ArrayList<>();

    Secrets(Operation<?> operation) {
        this.operation = operation;
        for (Parameter<?> each : operation.parameters()) {
            if (each.type() == Parameter.Type.SECRET && !each.option().isEmpty()) {
                options.add(each);
            }
        }
    }

    /** The options whose values are secret. */
    List<Parameter<?>> options() {
        return options;
    }

    /** The command line with a mask in place of each secret value. */
    String mask(List<String> arguments) {
        var masked = new ArrayList<>(arguments);
        for (int at = 0; !options.isEmpty() && at < masked.size(); at++) {
            String[] parts = masked.get(at).split("=", 2);
            if (isSecretOption(parts[0]) && parts.length == 2) {
                masked.set(at, parts[0] + "=" + MASK);
            } else if (isSecretOption(parts[0]) && at + 1 < masked.size()) {
                masked.set(at + 1, MASK);
            }
        }
        return String.join(" ", masked);
    }

    /** The parser also accepts two dashes in place of one. */
    private boolean isSecretOption(String word) {
        return options.stream()
                .anyMatch(each -> word.equals(each.option()) || word.equals("-" + each.option()));
    }

    /** An unknown option for an error message, without a password that may be attached to it. */
    String maskUnknown(String word) {
        for (Parameter<?> each : options) {
            if (word.startsWith(each.option())) {
                return each.option() + MASK;
            }
        }
        return options.isEmpty() ? word : word.replaceFirst("(?s)=.*", "=" + MASK);
    }

    /**
     * The password to prompt for; null if there is none. That is the command's first secret, if it
     * is absent and required. An optional one is only asked for if the command would otherwise have
     * nothing to do: all options that were given merely replace default values.
     *
     * @param words the {@code key=value} words of the request
     */
    @Nullable Parameter<?> missing(List<String> words) {
        // Whether init needs a password depends on the template, so its dialog asks.
        if (options.isEmpty()
                || operation.name().equals("init")
                || operation.name().equals("init verify")
                || isGiven(options.getFirst(), words)) {
            return null;
        }
        Parameter<?> first = options.getFirst();
        for (Parameter<?> each : operation.parameters()) {
            if (!first.isRequired() && each.defaultValue() == null && isGiven(each, words)) {
                return null;
            }
        }
        return first;
    }

    private static boolean isGiven(Parameter<?> parameter, List<String> words) {
        return words.stream().anyMatch(word -> word.startsWith(parameter.key() + "="));
    }

    /**
     * Prompts twice without echo if standard input is a terminal, and otherwise reads its first
     * line.
     */
    @SuppressWarnings("SystemConsoleNull") // Since Java 25 it is null again without a terminal.
    String ask(Parameter<?> secret, boolean fromTerminal, InputStream in)
            throws UsageError, IOException {
        if (!fromTerminal) {
            String line = Terminal.lines(in).readLine();
            return nonEmpty(secret, line == null ? "" : line.replaceFirst("^\uFEFF", ""));
        }
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            throw new UsageError(
                    "%s cannot prompt for the password while its output is redirected; run it without the redirection, or pass the password on standard input"
                            .formatted(operation.name()));
        }
        String password = nonEmpty(secret, Terminal.readSecret("New password"));
        if (!password.equals(Terminal.readSecret("Retype the password"))) {
            throw new UsageError("the passwords do not match; nothing was changed");
        }
        return password;
    }

    /**
     * Replaces each secret that was given as {@code -}, and so kept out of the process list and the
     * shell's history. Without a terminal each is a line of standard input, in the order of the
     * help.
     */
    void askForDashes(List<String> words, boolean fromTerminal, InputStream in)
            throws UsageError, IOException {
        BufferedReader lines = null;
        List<Parameter<?>> secrets =
                operation.name().equals("cluster join") ? List.of(ClusterOperations.CODE) : options;
        for (Parameter<?> each : secrets) {
            int at = words.indexOf(each.key() + "=-");
            if (at < 0) {
                continue;
            }
            if (lines == null) {
                lines = Terminal.lines(in);
            }
            String value = fromTerminal ? Terminal.readSecret(each.label()) : lines.readLine();
            if (value == null || value.isEmpty()) {
                throw new UsageError(
                        "%s - got no value: type it at the prompt, without redirecting the output, or pass it on standard input"
                                .formatted(each.option().isEmpty() ? each.label() : each.option()));
            }
            words.set(at, each.key() + "=" + value.replaceFirst("^\uFEFF", ""));
        }
    }

    private String nonEmpty(Parameter<?> secret, String password) throws UsageError {
        if (password.isEmpty()) {
            throw new UsageError(
                    "%s needs a password: type it at the prompt, pass it on standard input, or use %s"
                            .formatted(operation.name(), Syntax.written(secret)));
        }
        return password;
    }
}
