package org.candour.domain.body;

import java.time.LocalDate;
import java.time.Period;
import java.util.List;

/** Creates {@link ChairRotates} values for tests, with defaults for the other components. */
public final class ChairRotatesFixture {
  private ChairRotatesFixture() {}

  /** Creates a rotation among agencies in which each turn has a hard end. */
  public static ChairRotates of(List<String> agencies, Period period, LocalDate since) {
    return new ChairRotates(
        agencies.stream().map(ChairTurn::ofAgency).toList(),
        period,
        since,
        ChairTerm.Ends.HARD,
        false);
  }
}
