package safekit.linux.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;

class AppendsTest {
    private record Recorder(List<Integer> opcodes) implements View {
        @Override
        public int serve(Exchange x, ToIntFunction<Exchange> plain) {
            opcodes.add(x.request.opcode());
            return plain.applyAsInt(x);
        }

        @Override
        public int before(Change change) {
            return 0;
        }

        @Override
        public void after(Change change, int errno, Reply reply) {
            reply.send();
        }
    }

    @Test
    void a_seek_and_an_append_take_two_requests_and_further_seeks_none() throws IOException {
        var opcodes = new CopyOnWriteArrayList<Integer>();
        try (var served = ServedDirectory.with(new Recorder(opcodes))) {
            String script =
                    """
                    import os
                    file = os.open('f', os.O_CREAT | os.O_RDWR)
                    for page in range(200):
                        os.pwrite(file, bytes(8192), os.lseek(file, 0, os.SEEK_END))
                    print({os.lseek(file, 0, os.SEEK_END) for _ in range(200)}, os.stat(file).st_size)
                    """;
            assertThat(ServedDirectory.run(served.mounted, "python3", "-c", script).strip())
                    .isEqualTo("{1638400} 1638400");
            assertThat(opcodes).hasSizeLessThan(450);
        }
    }
}
