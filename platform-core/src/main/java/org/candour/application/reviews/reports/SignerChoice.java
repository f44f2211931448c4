package org.candour.application.reviews.reports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.ReportSigners;
import org.candour.engine.assessment.LazyList;

/**
 * Who can sign a report off.
 *
 * @param usual those to whom it can be sent without a reason
 * @param standIns those to whom it can be redirected
 * @param absences the time away and any cover, for each usual signer who is away today
 */
public record SignerChoice(
    List<PersonId> usual, List<PersonId> standIns, Map<PersonId, AwayPeriod> absences) {

  public SignerChoice {
    usual = List.copyOf(usual);
    standIns = LazyList.orCopy(standIns);
    absences = Map.copyOf(absences);
  }

  static SignerChoice of(ReportSigners signers, RequestContext request) {
    List<PersonId> usual = signers.all();
    Map<PersonId, AwayPeriod> absences = new HashMap<>();
    for (PersonId person : usual) {
      request.data().away(person, request.today()).ifPresent(away -> absences.put(person, away));
    }
    return new SignerChoice(
        usual,
        new LazyList<>(
            () -> signers.standIns().stream().filter(person -> !usual.contains(person)).toList()),
        absences);
  }
}
