package safekit.core.imports;

import java.util.List;

/** What an import will do. It is refused if there are objections. */
public record ImportPlan(List<String> lines, List<String> objections) {}
