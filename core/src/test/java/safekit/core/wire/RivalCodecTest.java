package safekit.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import safekit.core.bytes.Golden;
import safekit.core.bytes.Refusal.Reason;
import safekit.core.bytes.Refused;
import safekit.core.generation.TupleSamples;
import safekit.core.mirror.Beat;

class RivalCodecTest {
    private static final Identity ME = Samples.NODE1;
    private static final Beat BEAT = Samples.beat(Samples.golden(), 0, 7, TupleSamples.golden());

    private static byte[] bytes() {
        var buffer = ByteBuffer.allocate(Envelope.DATAGRAM_MAX);
        RivalCodec.datagram(buffer, Samples.NODE0, 2, 1, BEAT);
        return Arrays.copyOf(buffer.array(), buffer.position());
    }

    @Test
    void a_node_of_another_cluster_reads_it() throws Refused {
        var other = new Identity(ME.cluster() + 1, ME.module(), ME.moduleName(), 1, 2);
        assertThat(RivalCodec.open(ByteBuffer.wrap(bytes()), other)).isEqualTo(BEAT);
    }

    @Test
    void another_module_refuses_it() {
        var other = new Identity(ME.cluster(), ME.module(), ME.moduleName() + 1, 1, 2);
        assertThatThrownBy(() -> RivalCodec.open(ByteBuffer.wrap(bytes()), other))
                .isInstanceOfSatisfying(
                        Refused.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.FOREIGN_MODULE));
    }

    @Test
    void it_is_no_heartbeat_even_for_a_node_without_a_key() {
        var in = ByteBuffer.wrap(bytes());
        assertThatThrownBy(() -> BeatCodec.open(in, ME, Seals.none(), new ReplayWindow()))
                .isInstanceOfSatisfying(
                        Refused.class, e -> assertThat(e.reason()).isEqualTo(Reason.WRONG_KIND));
    }

    @Test
    void the_bytes_are_those_of_the_golden_file() {
        Golden.check("rival-clear", bytes());
    }
}
