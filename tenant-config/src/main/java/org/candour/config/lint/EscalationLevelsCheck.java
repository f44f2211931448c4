package org.candour.config.lint;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;

/**
 * Reports an escalation path that has no levels, repeats a level, or whose last level applies only
 * to some cases.
 */
final class EscalationLevelsCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (EscalationPath path : framework.escalationPaths().values()) {
      Violations inPath = found.in("ladders." + path.id());
      List<EscalationPath.EscalationLevel> levels = path.levels();
      int last = levels.size() - 1;
      if (levels.isEmpty()) {
        inPath.at("rungs", Kind.LADDER_ENDS_OPEN, path.name(), "it has no stages");
      } else if (levels.get(last).routes().stream()
          .allMatch(route -> route.onlyWhen().isPresent())) {
        inPath.at(
            "rungs[" + last + "]",
            Kind.LADDER_ENDS_OPEN,
            path.name(),
            "its last stage only applies to some cases");
      }
      Set<List<EscalationPath.Route>> seen = new HashSet<>();
      for (int i = 0; i <= last; i++) {
        if (!seen.add(levels.get(i).routes())) {
          inPath.at(
              "rungs[" + i + "]",
              Kind.RUNG_REPEATS,
              path.name(),
              "“" + ownerNames(levels.get(i)) + "”");
        }
      }
    }
  }

  private static String ownerNames(EscalationPath.EscalationLevel level) {
    return level.routes().stream().map(r -> r.owner().name()).collect(Collectors.joining(" or "));
  }
}
