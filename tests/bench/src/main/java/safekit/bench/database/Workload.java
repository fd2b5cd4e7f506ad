package safekit.bench.database;

/**
 * @param name appears in the figures
 * @param scale as in {@link Engine#load}
 * @param seconds the length of a round
 */
public record Workload(String name, Engine engine, int scale, int rounds, int seconds) {
    String clients(boolean writing, int duration) {
        return engine.clients(scale, writing, duration);
    }
}
