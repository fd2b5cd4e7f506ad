package safekit.core.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimRuleTest {
    private static final Map<String, Object> CLAIMS =
            Map.of(
                    "roles",
                    List.of("SKControl", "urn:ops"),
                    "staff",
                    true,
                    "https://example.com/team",
                    "dba",
                    "realm_access",
                    Map.of("roles", List.of("SKAdmin")));

    @ParameterizedTest
    @CsvSource({
        "roles:SKControl, true",
        "roles:urn:ops, true",
        "staff:true, true",
        "https://example.com/team:dba, true",
        "realm_access.roles:SKAdmin, true",
        "roles:SKAdmin, false",
        "roles:skcontrol, false",
        "roles:SK, false",
        "groups:SKControl, false",
        "realm_access:{roles=[SKAdmin]}, false"
    })
    void aRuleMatchesOnlyTheExactValueOfItsClaim(String rule, boolean matches) {
        assertThat(Claims.matches(rule, CLAIMS)).isEqualTo(matches);
    }
}
