package safekit.api;

import java.util.List;

/**
 * Thrown when an operation cannot be carried out. The command line prints {@code Error:} and the
 * text of the {@link Problem}.
 */
public final class CommandFailed extends Exception {
    private static final long serialVersionUID = 1;

    private final transient Problem problem;
    private final int exitCode;

    public CommandFailed(Problem.Code code, String message) {
        this(Problem.of(code, message));
    }

    public CommandFailed(Problem problem) {
        this(problem, 1);
    }

    private CommandFailed(Problem problem, int exitCode) {
        super(problem.text());
        this.problem = problem;
        this.exitCode = exitCode;
    }

    /** A failure because of an invalid argument. */
    public static CommandFailed invalid(String message) {
        return new CommandFailed(Problem.Code.INVALID_ARGUMENT, message);
    }

    public static void require(boolean validArgument, String message) throws CommandFailed {
        if (!validArgument) {
            throw invalid(message);
        }
    }

    /** This failure with its underlying reason. */
    public CommandFailed because(String cause) {
        return with(cause, problem.advice(), problem.nextSteps());
    }

    /**
     * This failure with advice.
     *
     * @param advice has a {@code %s} for each command, as in {@code "start it with %s"}
     */
    public CommandFailed advise(String advice, String... commands) {
        String text = commands.length == 0 ? advice : advice.formatted((Object[]) commands);
        return with(problem.cause(), text, List.of(commands));
    }

    private CommandFailed with(String cause, String advice, List<String> nextSteps) {
        return new CommandFailed(
                new Problem(problem.code(), problem.message(), cause, advice, nextSteps), exitCode);
    }

    /** This failure with another exit code than 1. */
    public CommandFailed withExitCode(int code) {
        return new CommandFailed(problem, code);
    }

    public Problem problem() {
        return problem;
    }

    public int exitCode() {
        return exitCode;
    }

    /** The whole text of the problem. */
    public String sentence() {
        return problem.text();
    }
}
