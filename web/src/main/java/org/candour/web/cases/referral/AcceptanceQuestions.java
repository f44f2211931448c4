package org.candour.web.cases.referral;

import java.util.List;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.domain.criteria.Facts;
import org.candour.domain.form.PathwayQuestion;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.Question;

/** Asks what a waiting referral lacks for the type of review as which it is being accepted. */
record AcceptanceQuestions(PublicReferralView view, FormData data) {
  static final String TYPE = "accept-as";

  /** {@link LedElsewhereForm} may ask the same question on the same page. */
  private static final String PREFIX = "accept-answer-";

  FormAnswers answers() {
    return read(applicable());
  }

  /** Has the flow check the answers, and show each refusal at its question. */
  FormFlow addTo(FormFlow flow) {
    FormFlow checked = flow.check(sent -> answers().errors());
    for (PathwayQuestion asked : applicable()) {
      checked = checked.refusalAt(asked.field().id(), PREFIX + asked.field().id());
    }
    return checked;
  }

  List<Question> shown(List<FieldError> errors) {
    return applicable().stream()
        .map(
            asked ->
                Question.of(
                    PREFIX + asked.field().id(),
                    asked.field(),
                    asked.rule().filter(rule -> !asked.mustBe().isEmpty()),
                    false,
                    data,
                    errors))
        .toList();
  }

  /** One answer can decide whether another question is asked. */
  private List<PathwayQuestion> applicable() {
    String chosen = data.text(TYPE).isEmpty() ? view.item().row().type() : data.text(TYPE);
    List<PathwayQuestion> open = view.unansweredIn(chosen);
    Facts facts =
        view.sent().map(SentReferral::facts).orElse(Facts.none()).with(read(open).values());
    return open.stream().filter(asked -> asked.applies("", facts)).toList();
  }

  private FormAnswers read(List<PathwayQuestion> questions) {
    return FormAnswers.read(PREFIX, questions.stream().map(PathwayQuestion::field).toList(), data);
  }
}
