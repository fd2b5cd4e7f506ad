package safekit.node.admin.backup;

import java.io.IOException;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.store.RestrictedShare;
import safekit.node.admin.restore.PromotedCopies;

/**
 * Restricted nodes learn of the backups, but not their credentials. A promoted replica keeps those
 * that the administrator has given it until the failback.
 */
record BackupShare(PromotedCopies promoted) implements RestrictedShare {
    @Override
    public String shownTo(String node, String key, String value) throws IOException {
        if (!key.endsWith("/settings")) {
            return value;
        }
        var settings = Json.read(BackupStore.Settings.class, value);
        return Json.write(
                new BackupStore.Settings(
                        settings.plan(), "", settings.access().withoutCredentials()));
    }

    @Override
    public boolean isNeededHere(String key) throws IOException {
        return promoted.siteOf(key.split("/", -1)[1]) != null;
    }
}
