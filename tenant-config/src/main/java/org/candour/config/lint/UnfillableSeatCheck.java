package org.candour.config.lint;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.body.Post;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Framework;

/** Reports an agency's seat that can only be held by posts of other agencies. */
final class UnfillableSeatCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return framework.bodies().values().stream()
        .flatMap(
            constitution ->
                constitution.body().seats().stream()
                    .filter(seat -> isUnfillable(framework, seat))
                    .map(
                        seat ->
                            Violation.at(
                                "bodies."
                                    + constitution.body().id()
                                    + ".seats."
                                    + seat.id()
                                    + ".held by",
                                Kind.NOBODY_MAY_SIT,
                                seat.name(),
                                constitution.body().name())));
  }

  private static boolean isUnfillable(Framework framework, Seat seat) {
    return !seat.posts().isEmpty()
        && seat.agency().isPresent()
        && seat.posts().stream()
            .map(id -> Optional.ofNullable(framework.posts().get(id)).flatMap(Post::agency))
            .allMatch(agency -> agency.isPresent() && !agency.equals(seat.agency()));
  }
}
