package safekit.api.catalog;

import java.util.List;
import safekit.api.Operation;
import safekit.api.Operation.Group;
import safekit.api.Operation.Subject;
import safekit.api.Parameter;
import safekit.api.Role;
import safekit.api.web.CertificateReport;

/** The operations that check and renew the certificate of the web service. */
public final class CertificateOperations {
    static final Subject SUBJECT = new Subject(Group.CLUSTER);

    public static final Parameter<String> TYPE =
            Parameter.choice("type", "all", "server", "CA")
                    .asOption("-t")
                    .withDefault("all")
                    .described("check the server certificate, cacert.crt, or both");

    public static final Parameter<List<String>> DNS_NAMES =
            Parameter.list("dns")
                    .asOption("-h", "dns")
                    .described("a DNS name that the server certificate must cover");

    public static final Parameter<List<String>> IP_ADDRESSES =
            Parameter.list("ip")
                    .asOption("-i", "ip")
                    .described("an IP address that the server certificate must cover");

    public static final Parameter<Boolean> REPLACE =
            Parameter.flag("replace")
                    .asOption("--replace")
                    .described("replace a certificate that you have installed, keeping a backup");

    public static final Parameter<Boolean> NEW_CA =
            Parameter.flag("newca")
                    .asOption("--new-ca")
                    .described(
                            "also replace the cluster CA on all nodes, with one for the present names");

    public static final Operation<CertificateReport> CHECK =
            SUBJECT.query("checkcert", Role.MONITOR, CertificateReport.class)
                    .summary("show and check the certificate of this node's web service")
                    .description(
                            "Checks that the key matches the certificate, that the chain leads to a CA in cacert.crt, and that all dates are valid. The exit code is 1 if there is an error.")
                    .with(TYPE, DNS_NAMES, IP_ADDRESSES)
                    .example(
                            "safekit checkcert -h node1.example.com -i 10.0.0.1",
                            "check that clients can use this name and this address")
                    .add();

    public static final Operation<CertificateReport> RENEW =
            SUBJECT.action("certificate renew", Role.ADMIN, CertificateReport.class)
                    .summary("issue a new certificate for this node's web service")
                    .description(
                            "safeadmin does this by itself 60 days before the certificate expires. After --new-ca, clients must trust the new cacert.crt.")
                    .with(REPLACE, NEW_CA)
                    .example("safekit certificate renew", "cover a new IP address of this node")
                    .add();

    private CertificateOperations() {}
}
