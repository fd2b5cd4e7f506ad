package safekit.core.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import safekit.core.ha.generation.GenerationSamples;
import safekit.core.ha.mirror.Heartbeat;
import safekit.core.protocol.bytes.Golden;
import safekit.core.protocol.bytes.Refusal.Reason;
import safekit.core.protocol.bytes.Refused;

class RivalCodecTest {
    private static final Identity ME = Samples.NODE1;
    private static final Heartbeat BEAT =
            Samples.heartbeat(Samples.golden(), 0, 7, GenerationSamples.golden());
    private static final RivalKey KEY = derived(1);
    private static final RivalKey CLEAR = new RivalKey.Clear();

    private final ReplayWindow window = new ReplayWindow();

    private static RivalKey derived(int seed) {
        byte[] key = new byte[ClusterKey.SIZE];
        Arrays.fill(key, (byte) seed);
        return RivalKey.derivedFrom(ClusterKey.of(key));
    }

    private static byte[] bytes(RivalKey key, long sequence) {
        var buffer = ByteBuffer.allocate(Envelope.DATAGRAM_MAX);
        RivalCodec.datagram(buffer, Samples.NODE0, 2, sequence, BEAT, key);
        return Arrays.copyOf(buffer.array(), buffer.position());
    }

    private Heartbeat open(byte[] bytes, Identity me, RivalKey key) throws Refused {
        return RivalCodec.open(ByteBuffer.wrap(bytes), me, key, window);
    }

    private void isRefused(byte[] bytes, Identity me, RivalKey key, Reason reason) {
        assertThatThrownBy(() -> open(bytes, me, key))
                .isInstanceOfSatisfying(
                        Refused.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    @Test
    void a_node_of_another_cluster_reads_it() throws Refused {
        var other = new Identity(ME.cluster() + 1, ME.module(), ME.moduleName(), 1, 2);
        assertThat(open(bytes(KEY, 1), other, KEY)).isEqualTo(BEAT);
    }

    @Test
    void another_module_refuses_it() {
        var other = new Identity(ME.cluster(), ME.module(), ME.moduleName() + 1, 1, 2);
        isRefused(bytes(KEY, 1), other, KEY, Reason.FOREIGN_MODULE);
    }

    @Test
    void a_status_without_the_key_of_the_latest_pairing_is_refused() {
        isRefused(bytes(CLEAR, 1), ME, KEY, Reason.WRONG_KEY);
        isRefused(bytes(derived(2), 1), ME, KEY, Reason.WRONG_KEY);
        isRefused(bytes(CLEAR, 1), ME, new RivalKey.None(), Reason.WRONG_KEY);
    }

    @Test
    void a_status_counts_once_and_never_for_its_own_sender() throws Refused {
        isRefused(bytes(KEY, 9), Samples.NODE0, KEY, Reason.FOREIGN_NODE);
        assertThat(open(bytes(CLEAR, 9), ME, CLEAR)).isEqualTo(BEAT);
        assertThat(open(bytes(KEY, 2), ME, KEY)).isEqualTo(BEAT);
        isRefused(bytes(KEY, 2), ME, KEY, Reason.REPLAYED);
        isRefused(bytes(KEY, 1), ME, KEY, Reason.REPLAYED);
    }

    @Test
    void it_is_no_heartbeat_even_for_a_node_without_a_key() {
        var in = ByteBuffer.wrap(bytes(CLEAR, 1));
        assertThatThrownBy(() -> HeartbeatCodec.open(in, ME, Seals.none(), new ReplayWindow()))
                .isInstanceOfSatisfying(
                        Refused.class, e -> assertThat(e.reason()).isEqualTo(Reason.WRONG_KIND));
    }

    @Test
    void the_bytes_are_those_of_the_golden_files() {
        Golden.check("rival-clear", bytes(CLEAR, 1));
        Golden.check("rival-sealed", bytes(KEY, 1));
    }
}
