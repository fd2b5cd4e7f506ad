package safekit.node.admin.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import safekit.core.replication.replica.Promotion;
import safekit.core.replication.replica.ReplicaPlan;
import safekit.node.admin.platform.operation.Json;

class StoredRecordsTest {
    private static final String VERSION_1 =
            """
            {"plan":{"module":"db","moduleId":1,"node":"node3","directory":"/store","compression":true,\
            "megabits":50,"keepHours":48,"addresses":["10.2.0.126"],"macros":["PORT=5433"]},\
            "epochMillis":1798985131200,"point":"","lossless":true,"receiver":"node1","returned":true}\
            """;

    @Test
    void a_promotion_and_its_plan_keep_their_format() throws IOException {
        var plan =
                new ReplicaPlan(
                        "db",
                        1,
                        "node3",
                        "/store",
                        true,
                        50,
                        48,
                        List.of("10.2.0.126"),
                        List.of("PORT=5433"));
        var promotion = new Promotion(plan, 1798985131200L, "", true, "node1", true);
        assertThat(Json.read(Promotion.class, VERSION_1)).isEqualTo(promotion);
        assertThat(Json.write(promotion)).isEqualTo(VERSION_1);
    }
}
