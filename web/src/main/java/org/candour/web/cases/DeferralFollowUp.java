package org.candour.web.cases;

import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.validation.KnownEntry;

/** Offers the person who has deferred a decision the form that asks agencies for more. */
public final class DeferralFollowUp {
  private DeferralFollowUp() {}

  /** Returns the form's URL, while their deferral stands and there is an agency to ask. */
  public static Optional<String> url(CaseView view) {
    return CaseQuestions.ownDeferral(view)
        .filter(
            deferral ->
                AgencyReturn.in(view.assessment()).stream().anyMatch(AgencyReturn::takesQuestions))
        .map(deferral -> ReturnUrls.ask(view));
  }

  /** The same, only if they recorded it between these two views. */
  static Optional<String> urlIfNew(CaseView before, CaseView after) {
    return url(after).filter(url -> !sequence(after).equals(sequence(before)));
  }

  private static Optional<Long> sequence(CaseView view) {
    return CaseQuestions.ownDeferral(view).map(KnownEntry::sequence);
  }
}
