package org.candour.domain.body;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Criterion;

/** Creates {@link Seat} values for tests, with defaults for the other components. */
public final class SeatFixture {
  private SeatFixture() {}

  /** Creates a seat with no rule and no eligibility conditions. */
  public static Seat of(
      String id,
      String name,
      Optional<String> agency,
      List<String> posts,
      int places,
      Optional<Criterion> onlyWhen,
      Set<String> tags,
      boolean deputyAllowed,
      boolean counts,
      boolean votes) {
    return new Seat(
        id,
        name,
        agency,
        posts,
        places,
        onlyWhen,
        tags,
        deputyAllowed,
        counts,
        votes,
        false,
        Eligibility.unrestricted(),
        Optional.empty());
  }
}
