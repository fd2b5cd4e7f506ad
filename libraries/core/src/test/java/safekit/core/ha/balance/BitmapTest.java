package safekit.core.ha.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** What {@code safekit -r vip_if_ctrl -l} prints for two nodes with half of the traffic each. */
class BitmapTest {
    private static int[] halves() {
        var owners = new int[256];
        Arrays.fill(owners, 0, 128, 1);
        Arrays.fill(owners, 128, 256, 2);
        return owners;
    }

    @Test
    void two_nodes_print_complementary_bitmaps() {
        String ones = "ffffffff:ffffffff:ffffffff:ffffffff";
        String none = "00000000:00000000:00000000:00000000";
        assertThat(Bitmap.of(halves(), 1, false)).isEqualTo(none + ":" + ones);
        assertThat(Bitmap.of(halves(), 2, false)).isEqualTo(ones + ":" + none);
        assertThat(Bitmap.of(halves(), 1, true))
                .isEqualTo("01010101:01010101:01010101:01010101:" + ones);
        assertThat(Bitmap.of(halves(), 2, true))
                .isEqualTo(ones + ":02020202:02020202:02020202:02020202");
    }

    @Test
    void single_node_prints_all_ones() {
        var owners = new int[256];
        Arrays.fill(owners, 2);
        String ones = "ffffffff:".repeat(7) + "ffffffff";
        assertThat(Bitmap.of(owners, 2, true)).isEqualTo(ones);
        assertThat(Bitmap.of(owners, 2, false)).isEqualTo(ones);
        assertThat(Bitmap.exact(owners)).startsWith("owners=2,2,").endsWith(",2");
    }
}
