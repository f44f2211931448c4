package org.candour.config.lint;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Reports an agenda item that lists cases after a step or an outcome which does not exist. */
final class AgendaListingCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    List<Violation> found = new ArrayList<>();
    framework
        .bodies()
        .forEach(
            (body, rules) -> {
              for (AgendaItem item : rules.agenda().items()) {
                String path = "bodies." + body + ".agenda." + item.id() + ".lists";
                if (!item.lists().isEmpty() && !item.months().isEmpty()) {
                  found.add(Violation.at(path, Kind.NOT_TOGETHER, "lists", "in"));
                }
                if (item.shows().isPresent() && (item.isPublic() || !item.lists().isEmpty())) {
                  found.add(
                      Violation.at(
                          "bodies." + body + ".agenda." + item.id() + ".shows",
                          Kind.NOT_TOGETHER,
                          "shows",
                          item.isPublic() ? "public: yes" : "lists"));
                }
                for (AgendaItem.Listing listing : item.lists()) {
                  Optional.ofNullable(framework.reviews().get(listing.review()))
                      .flatMap(type -> unknown(type, listing))
                      .ifPresent(
                          arguments ->
                              found.add(new Violation(List.of(path), Kind.DANGLING, arguments)));
                }
              }
            });
    return found.stream();
  }

  private static Optional<List<String>> unknown(ReviewType type, AgendaItem.Listing listing) {
    Optional<Step> step = type.step(listing.step());
    if (step.isEmpty()) {
      return Optional.of(List.of("step of “" + type.name() + "”", listing.step()));
    }
    return listing
        .outcome()
        .filter(outcome -> outcomes(step.get()).noneMatch(outcome::equals))
        .map(outcome -> List.of("outcome of “" + step.get().name() + "”", outcome));
  }

  private static Stream<String> outcomes(Step step) {
    if (step instanceof Step.Decision decision) {
      return decision.options().stream().map(DecisionOption::id);
    } else if (step instanceof Step.Endorsement endorsement) {
      return endorsement.options().stream().map(DecisionOption::id);
    }
    return ((Step.Obligation) step).answers().stream().map(Option::id);
  }
}
