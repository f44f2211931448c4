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
 * The figures that a scrutineer compares. A partnership that has not appointed the person is not
 * among them, nor is one where the person holds something else. Each partnership's record says that
 * its cases were read.
 */
@ApplicationScoped
public class Scrutiny {
  private final Casework casework;

  /** For the container's proxy only. */
  @SuppressWarnings("NullAway")
  protected Scrutiny() {
    this.casework = null;
  }

  @Inject
  public Scrutiny(Casework casework) {
    this.casework = casework;
  }

  /** Whether the person scrutinises anywhere today. */
  public boolean scrutinises(PersonId person) {
    return !appointedIn(person).isEmpty();
  }

  /**
   * The kinds of review of every partnership that appointed the person to scrutinise, for the
   * reviews received in a period; small numbers withheld.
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

  /** The reviews of one partnership, one by one, for who scrutinises or runs it; else empty. */
  public Optional<List<ReviewFigures>> reviews(Who who, Period period) {
    return casework.scrutiny().cases(who, period).map(its -> figures(its, period));
  }

  /**
   * The same as a spreadsheet, with what they come to.
   *
   * @param only what is to be found in those that are listed; empty: anything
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
