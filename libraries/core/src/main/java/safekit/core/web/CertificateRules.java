package safekit.core.web;

import static safekit.core.diagnostics.problem.Text.phrase;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import safekit.core.diagnostics.problem.Fix;
import safekit.core.diagnostics.problem.Problem;
import safekit.core.diagnostics.problem.ProblemCode;
import safekit.core.diagnostics.problem.Text;

/** Decides when the web service's certificate is renewed, and what status reports about it. */
public final class CertificateRules {
    public static final Duration RENEWAL_PERIOD = Duration.ofDays(60);
    private static final Duration MAX_WARNING_PERIOD = Duration.ofDays(30);

    public static final String RENEW = "safekit certificate renew";
    public static final String REPLACE_OWN = RENEW + " --replace";
    public static final String REPLACE_CA = RENEW + " --new-ca";

    private static final String CHECK = "safekit checkcert";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private CertificateRules() {}

    /** Where a moment lies in the lifetime of a certificate. Later constants are worse. */
    public enum Validity {
        VALID,
        EXPIRING,
        NOT_YET_VALID,
        EXPIRED
    }

    public static Validity validity(CertificateFacts certificate, Instant now) {
        if (now.isAfter(certificate.notAfter())) {
            return Validity.EXPIRED;
        }
        if (now.isBefore(certificate.notBefore())) {
            return Validity.NOT_YET_VALID;
        }
        // ACME clients renew when a third of the lifetime is left, and must get time to do so.
        Duration sixth =
                Duration.between(certificate.notBefore(), certificate.notAfter()).dividedBy(6);
        Duration left = Duration.between(now, certificate.notAfter());
        boolean soon = left.compareTo(MAX_WARNING_PERIOD) < 0 && left.compareTo(sixth) < 0;
        return soon ? Validity.EXPIRING : Validity.VALID;
    }

    /** The validity as the predicate of a sentence, such as {@code expired on ...}. */
    public static String describe(CertificateFacts certificate, Instant now) {
        return dates(certificate, now).english();
    }

    private static Text dates(CertificateFacts certificate, Instant now) {
        String end = TIME.format(certificate.notAfter());
        return switch (validity(certificate, now)) {
            case VALID -> phrase("certificate.valid", end);
            case EXPIRING -> phrase("certificate.expires", end);
            case EXPIRED -> phrase("certificate.expired", end);
            case NOT_YET_VALID -> phrase("certificate.early", TIME.format(certificate.notBefore()));
        };
    }

    /**
     * Why a certificate that this cluster CA has issued must be replaced; null if it need not be.
     *
     * @param hosts the names and addresses that it must cover
     */
    public static @Nullable String renewalReason(
            CertificateFacts certificate, CertificateFacts ca, List<String> hosts, Instant now) {
        if (now.isBefore(ca.notBefore())) {
            return null; // The clock is wrong, so a new certificate would be useless to clients.
        }
        List<String> missing = certificate.missing(hosts);
        if (!missing.isEmpty()) {
            return "it did not cover " + String.join(", ", missing);
        }
        if (now.isBefore(certificate.notBefore())) {
            return "it was not yet valid";
        }
        boolean due = now.plus(RENEWAL_PERIOD).isAfter(certificate.notAfter());
        return due ? "it was valid until " + TIME.format(certificate.notAfter()) : null;
    }

    /**
     * The worst problem with the dates of a chain; null if there is none.
     *
     * @param chain the server certificate, followed by its issuers
     */
    public static @Nullable Problem problem(List<CertificateFacts> chain, Instant now) {
        CertificateFacts server = chain.getFirst();
        CertificateFacts worst = server;
        for (CertificateFacts each : chain) {
            if (validity(each, now).compareTo(validity(worst, now)) > 0) {
                worst = each;
            }
        }
        Validity validity = validity(worst, now);
        if (validity == Validity.VALID) {
            return null;
        }
        boolean isCa = !worst.equals(server);
        Problem problem =
                ProblemCode.CERTIFICATE_DATES
                        .here()
                        .about(validity.name().toLowerCase(Locale.ROOT))
                        .with(
                                "certificate",
                                isCa ? phrase("certificate.ca") : phrase("certificate.server"))
                        .with("validity", dates(worst, now))
                        .with(
                                "effect",
                                validity == Validity.EXPIRING
                                        ? phrase("certificate.willRefuse")
                                        : phrase("certificate.refuse"));
        if (validity == Validity.NOT_YET_VALID) {
            return problem.with("advice", phrase("certificate.clock")).fixedBy("date -u");
        }
        if (server.isFromClusterCa()) {
            return problem.fixedBy(isCa ? REPLACE_CA : RENEW);
        }
        return problem.with("advice", phrase("certificate.foreign"))
                .fixedBy(
                        Fix.run(CHECK).when("when.installed"),
                        Fix.run(REPLACE_OWN).when("when.clusterCa"));
    }

    /**
     * What the constraints of the cluster CA permit too much or too little. These are only notices,
     * because all clients must import the new CA.
     *
     * @param hosts the names under which clients are meant to reach this node
     */
    public static List<Problem> ofScope(NameScope scope, List<String> hosts) {
        if (scope.isUnlimited()) {
            return List.of(ProblemCode.CA_UNCONSTRAINED.problem().fixedBy(REPLACE_CA));
        }
        return hosts.stream()
                .filter(each -> !scope.permits(each))
                .map(each -> ProblemCode.CA_EXCLUDES_NAME.here().about(each).fixedBy(REPLACE_CA))
                .toList();
    }

    /** The problem that the certificate files cannot be used. */
    public static Problem unusable(String cause) {
        return ProblemCode.CERTIFICATE_UNUSABLE
                .here()
                .with("error", cause)
                .fixedBy(
                        Fix.run(CHECK).when("when.corrected"),
                        Fix.run(REPLACE_OWN).when("when.clusterCa"));
    }

    /** The problem that a certificate was due and could not be issued. */
    public static Problem notIssued(String cause) {
        return ProblemCode.CERTIFICATE_NOT_ISSUED.here().with("error", cause).fixedBy(RENEW);
    }
}
