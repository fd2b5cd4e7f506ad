package safekit.api.account;

import safekit.api.Printer;
import safekit.api.Result;
import safekit.api.Role;

/** A new API key. Its token is not stored, so it cannot be shown again. */
public record NewApiKey(String name, Role role, String token) implements Result {
    @Override
    public void print(Printer out) {
        out.errorLine(
                "Created the API key %s with the role %s. Its token is shown only this once:"
                        .formatted(name, role.title()));
        out.line(token);
    }

    @Override
    public String toString() {
        return "NewApiKey " + name;
    }
}
