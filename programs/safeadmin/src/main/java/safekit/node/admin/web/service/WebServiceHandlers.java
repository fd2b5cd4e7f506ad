package safekit.node.admin.web.service;

import java.io.IOException;
import safekit.api.CommandFailed;
import safekit.api.Role;
import safekit.api.catalog.WebOperations;
import safekit.api.web.WebBootSetting;
import safekit.api.web.WebServiceStatus;
import safekit.core.web.WebConfig.Authentication;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;
import safekit.node.admin.platform.store.SharedEntries;
import safekit.node.admin.web.account.Account;
import safekit.node.admin.web.account.Accounts;
import safekit.node.admin.web.certificate.Certificates;
import safekit.node.cluster.ClusterCommands;

/** The handlers of {@link WebOperations}. */
public record WebServiceHandlers(
        WebService service,
        Accounts accounts,
        SharedEntries entries,
        Certificates certificates,
        ClusterCommands clusters,
        Runnable adjustPublicPort) {

    public void register(Handlers handlers) {
        handlers.add(WebOperations.CONFIGURE, this::configure);
        handlers.add(WebOperations.STATUS, _ -> status());
        handlers.add(WebOperations.START, this::start);
        handlers.add(WebOperations.RESTART, this::restart);
        handlers.addAction(WebOperations.STOP, _ -> service.stop());
        handlers.addAction(WebOperations.BOOT_ON, _ -> service.setStartsAtBoot(true));
        handlers.addAction(WebOperations.BOOT_OFF, _ -> service.setStartsAtBoot(false));
        handlers.add(WebOperations.BOOT_STATUS, _ -> new WebBootSetting(service.startsAtBoot()));
    }

    private WebServiceStatus configure(Call call) throws IOException, CommandFailed {
        boolean http = call.has(WebOperations.HTTP);
        boolean transport = http || call.has(WebOperations.HTTPS);
        if (http && call.has(WebOperations.HTTPS)) {
            throw CommandFailed.invalid("--http and --https exclude each other");
        }
        String password = call.find(WebOperations.PASSWORD);
        if (password == null) {
            call.warnIgnored("without -passwd", WebOperations.NAME);
        }
        if (call.has(WebOperations.RCMD_PASSWORD) || call.has(WebOperations.RCMD_USER)) {
            call.warn(
                    "-rcmdpasswd and -rcmduser are not needed and are ignored: the nodes"
                            + " authenticate each other with the cluster key");
            if (password == null && !transport) {
                return status();
            }
        }
        if (password != null) {
            setPassword(call, password);
        } else if (!transport || !accounts.isSetUp()) {
            throw CommandFailed.invalid("webservercfg needs a password")
                    .advise("add the option -passwd");
        }
        if (http && accounts.config().authentication() == Authentication.FILE) {
            // Without this line, a leftover Define httpadmin would turn authentication off.
            accounts.define("usefile", "");
        }
        if (transport) {
            accounts.define("plainhttp", http ? "" : null);
        }
        if (accounts.config().authentication() == Authentication.NONE) {
            call.warn("no login is required, because httpd.conf has no line Define usefile");
        }
        if (accounts.config().isPlainHttp()) {
            call.warn(
                    "with plain HTTP, anyone on the network can read passwords; to use HTTPS, run"
                            + " safekit webservercfg --https");
        } else {
            certificates.setUp(call);
        }
        entries.distribute(call);
        if (clusters.current() == null) {
            service.firewall().adopt(call);
        }
        adjustPublicPort.run();
        service.ensureRunning(call);
        service.firewall().reportWebPort(call);
        return status();
    }

    /** Keeps the hash if the password is the same, because a new one ends the user's sessions. */
    private void setPassword(Call call, String password) throws CommandFailed {
        String user = call.get(WebOperations.NAME);
        if (!new Account(user, Role.ADMIN).equals(accounts.byPassword(user, password))) {
            accounts.setPassword(user, password, Role.ADMIN);
        }
        call.step("User %s has the role Admin and the given password".formatted(user));
    }

    private WebServiceStatus start(Call call) throws IOException, CommandFailed {
        service.ensureRunning(call);
        return status();
    }

    private WebServiceStatus restart(Call call) throws IOException, CommandFailed {
        accounts.reload();
        entries.distribute(call);
        certificates.refresh();
        adjustPublicPort.run();
        service.restart(call);
        return status();
    }

    private WebServiceStatus status() throws IOException, CommandFailed {
        WebServiceStatus status = service.status();
        String url = status.url();
        return url != null && url.startsWith("https:")
                ? new WebServiceStatus(status.state(), url, certificates.fingerprint(), null)
                : status;
    }
}
