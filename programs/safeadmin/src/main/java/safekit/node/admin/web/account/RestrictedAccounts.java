package safekit.node.admin.web.account;

import java.io.IOException;
import safekit.core.diagnostics.notification.SharedTargets;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.core.web.WebConfig;
import safekit.core.web.WithheldSecrets;
import safekit.node.admin.platform.operation.Json;
import safekit.node.admin.platform.store.RestrictedShare;
import safekit.node.admin.platform.store.SharedEntries;

/**
 * Only a replica needs logins, because it is promoted when no other node is left. Other restricted
 * nodes get the accounts without their secrets, and accept only API keys.
 */
record RestrictedAccounts(SharedEntries entries) implements RestrictedShare {
    @Override
    public String shownTo(String node, String key, String value) throws IOException {
        if (hasReplica(node)) {
            return value;
        }
        return key.equals(WebConfig.FILE_NAME)
                ? WithheldSecrets.ofSettings(value)
                : WithheldSecrets.ofUser(value);
    }

    @Override
    public boolean isReadOnly() {
        return true;
    }

    boolean hasReplica(String node) throws IOException {
        for (var each : entries.all().entrySet()) {
            if (each.getKey().startsWith(SharedTargets.REPLICA)
                    && each.getKey().endsWith("/plan")
                    && Json.read(ReplicaPlan.class, each.getValue()).node().equals(node)) {
                return true;
            }
        }
        return false;
    }
}
