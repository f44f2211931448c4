package org.candour.config.lint;

import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.body.Body;
import org.candour.domain.body.Post;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;

/** Reports an agency's seat that can only be held by posts of other agencies. */
final class UnfillableSeatCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (Constitution constitution : framework.bodies().values()) {
      Body body = constitution.body();
      for (Seat seat : body.seats()) {
        if (isUnfillable(framework, seat)) {
          String path = "bodies." + body.id() + ".seats." + seat.id() + ".held by";
          found.in(path).add(Kind.NOBODY_MAY_SIT, seat.name(), body.name());
        }
      }
    }
  }

  private static boolean isUnfillable(Framework framework, Seat seat) {
    return !seat.posts().isEmpty()
        && seat.agency().isPresent()
        && seat.posts().stream()
            .map(id -> Optional.ofNullable(framework.posts().get(id)).flatMap(Post::agency))
            .allMatch(agency -> agency.isPresent() && !agency.equals(seat.agency()));
  }
}
