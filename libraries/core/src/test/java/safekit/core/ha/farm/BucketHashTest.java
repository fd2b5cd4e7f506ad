package safekit.core.ha.farm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BucketHashTest {
    private static final int SEED = 0x5afe0001;

    /** The values that the kernel of Linux 6.18 has computed. */
    @ParameterizedTest
    @CsvSource({
        "0a4d0101, cf622216, 207",
        "c0a801de, 9737e0a7, 151",
        "9c40, 23db0435, 35",
        "01bb, e9e356da, 233",
        "1234, 8f6da94c, 143",
        "fd7700000000000000000000000000c1, 90634045, 144",
        "20010db8000000000000000000000001, cc0174a2, 204"
    })
    void hash_and_bucket_match_the_kernel(String bytes, String hash, int bucket) {
        byte[] key = HexFormat.of().parseHex(bytes);
        assertThat(HexFormat.of().toHexDigits(BucketHash.hash(key, SEED))).isEqualTo(hash);
        assertThat(BucketHash.bucket(key, SEED)).isEqualTo(bucket);
    }
}
