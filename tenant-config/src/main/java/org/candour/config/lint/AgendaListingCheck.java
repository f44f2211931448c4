package org.candour.config.lint;

import java.util.Optional;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;

/** Reports an agenda item that lists cases after a step or an outcome which does not exist. */
final class AgendaListingCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (Constitution constitution : framework.bodies().values()) {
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
