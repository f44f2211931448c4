package org.candour.scrutiny;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.command.Period;
import org.candour.casework.command.Who;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Lists.Membership;
import org.candour.casework.scrutiny.Scrutinised;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.spreadsheet.ListFile;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/**
 * Provides the statistics that a scrutineer compares, covering only partnerships that appointed the
 * user as a scrutineer. The read is recorded in each partnership's access log.
 */
@ApplicationScoped
public class Scrutiny {
  private final Casework casework;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Scrutiny() {
    this.casework = null;
  }

  @Inject
  public Scrutiny(Casework casework) {
    this.casework = casework;
  }

  /** Returns whether the user is currently a scrutineer of any partnership. */
  public boolean scrutinises(PersonId person) {
    return !appointedIn(person).isEmpty();
  }

  /**
   * Returns statistics by partnership and kind of review for the reviews received in a period, with
   * small numbers suppressed.
   */
  public List<Compared> compare(PersonId person, Period period) {
    List<Compared> rows = new ArrayList<>();
    for (Caller caller : appointedIn(person)) {
      casework
          .scrutiny()
          .cases(caller.who(), period)
          .ifPresent(
              its ->
                  rows.addAll(
                      Compared.of(
                          caller.who().partnership().value(),
                          caller.framework().name(),
                          figures(its, period))));
    }
    return rows;
  }

  /**
   * Returns a partnership's individual reviews, or empty unless the user scrutinises or runs it.
   */
  public Optional<List<ReviewFigures>> reviews(Who who, Period period) {
    return casework.scrutiny().cases(who, period).map(its -> figures(its, period));
  }

  /**
   * Returns the reviews and their summary as a spreadsheet.
   *
   * @param only the concern that listed reviews must have; empty lists all
   */
  public Optional<ListFile> file(Who who, Period period, Optional<Concern> only) {
    return reviews(who, period)
        .map(
            all ->
                new ListFile(
                    "figures-" + period.from() + "-to-" + period.to(),
                    new FiguresSheet(all, only)));
  }

  private List<Caller> appointedIn(PersonId person) {
    return casework.partnerships().of(person).stream()
        .map(Membership::partnership)
        .flatMap(
            p -> casework.partnerships().caller(new Who(new PartnershipId(p), person)).stream())
        .filter(Caller::scrutinises)
        .toList();
  }

  private static List<ReviewFigures> figures(Scrutinised its, Period period) {
    return its.cases().stream()
        .flatMap(List::stream)
        .filter(r -> period.covers(r.received()))
        .toList();
  }
}
