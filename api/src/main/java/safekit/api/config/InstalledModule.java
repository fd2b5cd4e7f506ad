package safekit.api.config;

import safekit.api.Printer;
import safekit.api.Result;

/**
 * A module that has just been installed. The steps of the job say the same in words.
 *
 * @param archive the path of the {@code .safe} file
 */
public record InstalledModule(String name, int id, String archive) implements Result {
    @Override
    public void print(Printer out) {}
}
