package safekit.core.config.risk;

import static safekit.core.diagnostics.problem.Text.phrase;

import safekit.core.config.Finding;
import safekit.core.config.Finding.Code;
import safekit.core.config.HostAddress;
import safekit.core.config.Position;
import safekit.core.config.Severity;
import safekit.core.config.module.address.AddressConfig;
import safekit.core.config.module.checker.Checker;
import safekit.core.diagnostics.problem.Language;
import safekit.core.diagnostics.problem.Text;

/**
 * Words what a node has found by trying a change. These are warnings, because the administrator may
 * accept a risk.
 */
public record Risks(String file, String node, Language language) {
    private record Words(Text what, Text why, Text hint) {}

    public Finding unknownService(ConfigChange.Service service) {
        return warning(
                Code.SERVICE_UNKNOWN,
                service.name(),
                service.at(),
                new Words(
                        phrase("risk.unknown", service.name(), node),
                        phrase("risk.unknown.why"),
                        phrase("risk.unknown.hint")));
    }

    public Finding ownedService(ConfigChange.Service service, String owner) {
        return warning(
                Code.SERVICE_OWNED,
                service.name(),
                service.at(),
                new Words(
                        phrase("risk.owned", service.name(), owner),
                        phrase("risk.owned.why"),
                        phrase("risk.owned.hint", owner)));
    }

    /**
     * @param owner the name or MAC address of the machine that has it
     */
    public Finding usedAddress(AddressConfig address, String owner) {
        String host = address.address().host();
        return warning(
                Code.ADDRESS_IN_USE,
                host,
                address.source().of("addr"),
                new Words(
                        phrase("risk.address", host, owner),
                        phrase("risk.address.why"),
                        phrase("risk.address.hint")));
    }

    /**
     * @param detail the reason that the probe gave
     */
    public Finding failedChecker(ConfigChange change, Checker checker, String detail) {
        Code code = Code.CHECKER_DOWN;
        Text why;
        if (!change.hasAction(checker)) {
            why = phrase("risk.checker.harmless");
        } else if (change.mayStartTarget(checker)) {
            why = phrase("risk.checker.expected");
        } else {
            code = Code.CHECKER_FAILS;
            why = phrase("risk.checker.why");
        }
        Text what = phrase("risk.checker", checker.resource(), node, cause(checker, detail));
        return warning(
                code,
                checker.resource(),
                checker.source().at(),
                new Words(what, why, phrase("risk.checker.hint")));
    }

    private static Text cause(Checker checker, String detail) {
        return switch (checker) {
            case Checker.Tcp tcp ->
                    phrase("risk.tcp", tcp.to().address().host(), tcp.to().port(), detail);
            case Checker.Http _ -> Text.of(detail);
            case Checker.Ping ping -> phrase("risk.ping", ping.to().address().host());
            case Checker.Splitbrain witness ->
                    phrase(
                            "risk.ping",
                            Text.and(witness.witnesses().stream().map(HostAddress::host).toList()));
            case Checker.Intf intf -> phrase("risk.intf", intf.localAddress().host());
            case Checker.Ip ip -> phrase("risk.ip", ip.address().host());
            case Checker.Module module -> phrase("risk.module", module.name(), detail);
            case Checker.Custom custom -> phrase("risk.custom", custom.exec());
        };
    }

    private Finding warning(Code code, String subject, Position at, Words words) {
        return new Finding(
                Severity.WARNING,
                file,
                at,
                language.render(words.what()),
                language.render(words.why()),
                language.render(words.hint()),
                code,
                subject);
    }
}
