package org.candour.config.lint;

import java.time.Month;
import java.time.format.TextStyle;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.Body;
import org.candour.domain.body.frequency.InMonths;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;

/** Checks the standing agenda of each body. */
final class AgendaCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (Constitution constitution : framework.bodies().values()) {
      checkMonths(constitution, found);
      checkListings(framework, constitution, found);
    }
  }

  /** Reports an agenda item scheduled only for months in which the body does not meet. */
  private static void checkMonths(Constitution constitution, Violations found) {
    Body body = constitution.body();
    Set<Month> meets =
        constitution.meetings().stream()
            .map(programme -> programme.frequency())
            .filter(InMonths.class::isInstance)
            .flatMap(frequency -> ((InMonths) frequency).months().stream())
            .collect(Collectors.toSet());
    for (AgendaItem item : constitution.agenda().items()) {
      if (!meets.isEmpty()
          && !item.months().isEmpty()
          && Collections.disjoint(item.months(), meets)) {
        String path = "bodies." + body.id() + ".agenda." + item.id() + ".in";
        found.in(path).add(Kind.NEVER_TABLED, item.name(), months(item), body.name());
      }
    }
  }

  private static String months(AgendaItem item) {
    return item.months().stream()
        .sorted()
        .distinct()
        .map(month -> month.getDisplayName(TextStyle.FULL, Locale.UK))
        .collect(Collectors.joining(", "));
  }

  /** Reports an agenda item that lists cases after a step or an outcome which does not exist. */
  private static void checkListings(
      Framework framework, Constitution constitution, Violations found) {
    for (AgendaItem item : constitution.agenda().items()) {
      Violations inItem = found.in("bodies." + constitution.body().id() + ".agenda." + item.id());
      if (!item.lists().isEmpty() && !item.months().isEmpty()) {
        inItem.conflict("lists", "in");
      }
      if (item.shows().isPresent() && (item.isPublic() || !item.lists().isEmpty())) {
        inItem.conflict("shows", item.isPublic() ? "public: yes" : "lists");
      }
      for (AgendaItem.Listing listing : item.lists()) {
        Optional.ofNullable(framework.reviews().get(listing.review()))
            .ifPresent(type -> checkListing(type, listing, inItem));
      }
    }
  }

  private static void checkListing(ReviewType type, AgendaItem.Listing listing, Violations found) {
    Step step = type.step(listing.step()).orElse(null);
    if (step == null) {
      found.dangling("lists", "step of “" + type.name() + "”", listing.step());
      return;
    }
    listing
        .outcome()
        .filter(id -> !StepGraph.outcomeIds(step).contains(id))
        .ifPresent(id -> found.dangling("lists", "outcome of “" + step.name() + "”", id));
  }
}
