package org.candour.application.reporting.comparison;

import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.ScrutinisedCases;
import org.candour.application.assurance.scrutiny.ScrutinyService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows.Membership;
import org.candour.application.people.partnerships.PartnershipService;
import org.candour.document.xlsx.SpreadsheetDownload;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.scrutiny.ReviewFigures;

/**
 * Provides the statistics that a scrutineer compares, covering only partnerships that appointed the
 * user as a scrutineer. The read is recorded in each partnership's access log.
 */
@SingletonBean
public class ScrutinyStatisticsService {
  private final ScrutinyService scrutinyService;
  private final PartnershipService partnershipService;

  @Inject
  public ScrutinyStatisticsService(
      ScrutinyService scrutinyService, PartnershipService partnershipService) {
    this.scrutinyService = scrutinyService;
    this.partnershipService = partnershipService;
  }

  /** Returns whether the user is currently a scrutineer of any partnership. */
  public boolean scrutineer(PersonId person) {
    return !appointedIn(person).isEmpty();
  }

  /**
   * Returns statistics by partnership and kind of review for the reviews received in a period, with
   * small numbers suppressed.
   */
  public List<ReviewComparison> compare(PersonId person, InclusiveDateRange period) {
    List<ReviewComparison> rows = new ArrayList<>();
    for (Caller caller : appointedIn(person)) {
      scrutinyService
          .cases(caller.user(), period)
          .ifPresent(
              scrutinisedCases ->
                  rows.addAll(
                      ReviewComparison.of(
                          caller.user().partnership().value(),
                          caller.framework().name(),
                          figures(scrutinisedCases, period))));
    }
    return rows;
  }

  /** Returns the same statistics in full, as a scrutineer may open every case that they count. */
  public List<ReviewComparison> compareExactly(PersonId person, InclusiveDateRange period) {
    return appointedIn(person).stream()
        .flatMap(
            caller ->
                reviews(caller.user(), period).stream()
                    .flatMap(
                        all ->
                            ReviewComparison.exact(
                                caller.user().partnership().value(), caller.framework().name(), all)
                                .stream()))
        .toList();
  }

  /**
   * Returns a partnership's individual reviews, or empty unless the user scrutinises or runs it.
   */
  public Optional<List<ReviewFigures>> reviews(TenantUser user, InclusiveDateRange period) {
    return scrutinyService
        .cases(user, period)
        .map(scrutinisedCases -> figures(scrutinisedCases, period));
  }

  /**
   * Returns the reviews and their summary as a spreadsheet.
   *
   * @param only the concern that listed reviews must have; empty lists all
   */
  public Optional<SpreadsheetDownload> spreadsheet(
      TenantUser user, InclusiveDateRange period, Optional<ScrutinyConcern> only) {
    return reviews(user, period)
        .map(
            all ->
                new SpreadsheetDownload(
                    "figures-" + period.from() + "-to-" + period.to(),
                    new ReviewStatisticsWorkbook(all, only)));
  }

  private List<Caller> appointedIn(PersonId person) {
    return partnershipService.of(person).stream()
        .map(Membership::partnership)
        .flatMap(
            partnership ->
                partnershipService
                    .caller(partnershipService.signedIn(new PartnershipId(partnership), person))
                    .stream())
        .filter(Caller::scrutineer)
        .toList();
  }

  private static List<ReviewFigures> figures(
      ScrutinisedCases scrutinisedCases, InclusiveDateRange period) {
    return scrutinisedCases.cases().stream()
        .flatMap(List::stream)
        .filter(r -> period.covers(r.received()))
        .toList();
  }
}
