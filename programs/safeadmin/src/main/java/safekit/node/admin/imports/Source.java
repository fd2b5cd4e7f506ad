package safekit.node.admin.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import safekit.api.CommandFailed;
import safekit.core.config.init.TemplateDeclaration.ImportKind;
import safekit.core.imports.CopyList;
import safekit.core.imports.ImportPlan;
import safekit.core.imports.ImportSettings;
import safekit.core.imports.Rehearsal;
import safekit.node.home.Home;

/** What differs between the import of a server and that of a Docker engine. */
sealed interface Source permits ServerSource, DockerSource {
    static Source of(ImportKind kind, Home home, ImportSettings settings) {
        return switch (kind) {
            case SERVER -> new ServerSource(home, scripts(kind, home), settings);
            case DOCKER -> new DockerSource(home, scripts(kind, home), settings);
        };
    }

    static Path scripts(ImportKind kind, Home home) {
        return home.safe().resolve("private/libexec").resolve(kind.name().toLowerCase(Locale.ROOT));
    }

    SourceHost host() throws IOException, CommandFailed;

    /** The proposals and rejections for the answers so far, as {@code setup discover} has them. */
    List<String> discover(LastSurvey last) throws IOException;

    /** Changes nothing. */
    ImportPlan plan() throws IOException, CommandFailed;

    /**
     * @param measures whether the size of the files is needed
     */
    CopyList survey(boolean measures) throws IOException, CommandFailed;

    /** Whether the commit must block the units. Otherwise the module has blocks of its own. */
    boolean needsBlock();

    /** Ends what the stopped units have left running. */
    default void stopOthers(BooleanSupplier cancelled) throws IOException, CommandFailed {}

    /** Finds out what {@link #adapt} needs and a survey does not, while the source runs. */
    default void prepareCutover(Surroundings surroundings) throws IOException, CommandFailed {}

    /** Undoes what would keep the next pass from replacing an adapted copy. */
    default void unlock(OpenImage image) throws IOException, CommandFailed {}

    /** Changes the copy according to the last {@link #survey}. Clients may be waiting. */
    void adapt(OpenImage image) throws IOException, CommandFailed;

    /** What the source had at the last {@link #survey}. */
    Rehearsal rehearsal();

    /** Runs in the directory of the image's file, after each orderly unmount. */
    default List<String> commandAfterUnmount() {
        return List.of();
    }
}
