package safekit.node.admin.web.certificate;

import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import safekit.api.CommandFailed;
import safekit.api.Parameter;
import safekit.api.catalog.CertificateOperations;
import safekit.api.web.CertificateReport;
import safekit.core.web.CertificateFacts;
import safekit.node.admin.platform.operation.Call;
import safekit.node.admin.platform.operation.Handlers;

/** The handlers of {@link CertificateOperations}. */
record CertificateHandlers(Certificates certificates, ServerNames names, InstantSource clock) {

    void register(Handlers handlers) {
        handlers.add(CertificateOperations.CHECK, this::check);
        handlers.add(CertificateOperations.RENEW, this::renew);
    }

    private CertificateReport check(Call call) throws IOException, CommandFailed {
        var hosts = new ArrayList<>(hosts(call, CertificateOperations.DNS_NAMES));
        hosts.addAll(hosts(call, CertificateOperations.IP_ADDRESSES));
        return check(call.get(CertificateOperations.TYPE), hosts);
    }

    CertificateReport check(String type, List<String> hosts) throws IOException {
        var check = new CertificateCheck(CertificateFiles.read(names.home()), clock.instant());
        if (!type.equals("CA") || !hosts.isEmpty()) {
            check.checkServer(hosts, names.inCluster());
        }
        if (!type.equals("server")) {
            check.checkAuthorities();
        }
        return check.report();
    }

    /** One option may list several hosts, as in {@code -h "node1 node1.example.com"}. */
    private static List<String> hosts(Call call, Parameter<List<String>> option)
            throws CommandFailed {
        String given = String.join(" ", Objects.requireNonNullElse(call.find(option), List.of()));
        var hosts = new ArrayList<String>();
        for (String host : given.split("[\\s,]+", -1)) {
            if (CertificateFacts.normalize(host) != null) {
                hosts.add(host);
            } else if (!host.isEmpty()) {
                throw CommandFailed.invalid(
                        "'%s' is neither a DNS name nor an IP address".formatted(host));
            }
        }
        return hosts;
    }

    private CertificateReport renew(Call call) throws IOException, CommandFailed {
        certificates.renew(
                call.has(CertificateOperations.REPLACE),
                call.has(CertificateOperations.NEW_CA),
                call);
        return check("all", List.of());
    }
}
