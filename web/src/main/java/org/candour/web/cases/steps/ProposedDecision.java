package org.candour.web.cases.steps;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.reports.DisagreementAccount;
import org.candour.application.reviews.reports.ReviewRecord;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.Disagreement;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPrefill;

/** The last proposal in an open disagreement, from which the form that settles it starts. */
public record ProposedDecision(Optional<Disagreement> latest) {

  public static ProposedDecision of(CaseView view, ReviewStatus review, String step) {
    return new ProposedDecision(
        review.step(step).filter(status -> status.escalationPosition().isPresent()).stream()
            .filter(status -> status.met().isEmpty())
            .flatMap(status -> ReviewRecord.current(view, review).disagreements(status).stream())
            .map(DisagreementAccount::disagreement)
            .filter(Disagreement::hasProposal)
            .reduce((earlier, later) -> later));
  }

  /** Returns the id of the proposed option, or an empty string. */
  public String option() {
    return latest.flatMap(Disagreement::option).orElse("");
  }

  /** Returns the form with the proposed answers to these questions. */
  public FormData fill(FormData data, List<PathwayQuestion> questions) {
    if (latest.isEmpty()) {
      return data;
    }
    FormData proposed =
        FormPrefill.with(
            FormAnswers.ANSWER,
            questions.stream().map(PathwayQuestion::field).toList(),
            latest.get().proposedAnswers());
    FormData filled = data;
    for (String name : proposed.fields().keySet()) {
      filled = filled.with(name, proposed.verbatim(name));
    }
    return filled;
  }
}
