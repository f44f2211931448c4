package org.candour.config.lint;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;

/**
 * Reports an escalation path that has no levels, repeats a level, or whose last level applies only
 * to some cases.
 */
final class EscalationLevelsCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return framework.escalationPaths().values().stream()
        .flatMap(path -> Stream.concat(openEnded(path), repeatedLevels(path)));
  }

  private static Stream<Violation> openEnded(EscalationPath path) {
    List<EscalationPath.EscalationLevel> levels = path.levels();
    if (levels.isEmpty()) {
      return Stream.of(found(path, "", Kind.LADDER_ENDS_OPEN, "it has no stages"));
    }
    int last = levels.size() - 1;
    return levels.get(last).routes().stream().anyMatch(route -> route.onlyWhen().isEmpty())
        ? Stream.empty()
        : Stream.of(
            found(
                path,
                "[" + last + "]",
                Kind.LADDER_ENDS_OPEN,
                "its last stage only applies to some cases"));
  }

  private static Stream<Violation> repeatedLevels(EscalationPath path) {
    Set<List<EscalationPath.Route>> seen = new HashSet<>();
    return IntStream.range(0, path.levels().size())
        .filter(i -> !seen.add(path.levels().get(i).routes()))
        .mapToObj(
            i ->
                found(
                    path,
                    "[" + i + "]",
                    Kind.RUNG_REPEATS,
                    "“" + ownerNames(path.levels().get(i)) + "”"));
  }

  private static String ownerNames(EscalationPath.EscalationLevel level) {
    return level.routes().stream().map(r -> r.owner().name()).collect(Collectors.joining(" or "));
  }

  private static Violation found(
      EscalationPath escalationPath, String level, Kind kind, String why) {
    String path = "ladders." + escalationPath.id();
    return Violation.atKey(path, "rungs" + level, kind, escalationPath.name(), why);
  }
}
