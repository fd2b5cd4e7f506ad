package safekit.bench.database;

/**
 * @param scale as in {@link Engine#load}
 * @param seconds the length of a round
 */
public record Workload(Engine engine, int scale, int seconds) {
    String clients(boolean writing, int duration) {
        return engine.clients(scale, writing, duration);
    }
}
