package safekit.core.ha.balance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NftAdviceTest {
    @ParameterizedTest
    @CsvSource({
        "the command nft (nftables) is missing, '', install or repair the package",
        "Error: syntax error, nftables v0.9.3 (Topsy), install nftables 1.0",
        "cache initialization failed: Operation not permitted, nftables v1.0.6, give safeadmin",
        "Could not process rule: No such file or directory, nftables v1.0.6, check that the kernel",
        "Netlink socket: Protocol not supported, nftables v1.1.3, check that the kernel",
        "Could not resolve protocol name, nftables v1.0.6, fix the reported error",
        "vip.invalid: Name or service not known, nftables v1.0.6, fix the reported error"
    })
    void only_an_old_version_is_blamed(String error, String version, String advice) {
        assertThat(NftAdvice.of(error, version)).startsWith(advice);
    }
}
