package safekit.bench.database;

/**
 * The shell commands for a database server and its benchmark. Clients find the server at $SERVER.
 */
public interface Engine {
    String template();

    String process();

    /** Creates an empty database in the directory "replicated". */
    String create();

    /** Starts the server without SafeKit, as durable as the template makes it. */
    String start();

    /**
     * @param scale the size in units of about 15 MB
     */
    String load(int scale);

    /** Reads all data once. */
    String scan();

    /** Runs eight clients, whose output {@link #rate} reads. */
    String clients(int scale, boolean writing, int seconds);

    /** The transactions per second. */
    double rate(String output);

    /** Prints the bytes of the log that a crash recovery would replay now. */
    String backlog();
}
