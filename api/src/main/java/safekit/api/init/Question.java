package safekit.api.init;

/**
 * A question of {@code init}.
 *
 * @param key the parameter that answers it
 * @param defaultAnswer empty if there is none
 */
public record Question(String key, String text, String defaultAnswer) {}
