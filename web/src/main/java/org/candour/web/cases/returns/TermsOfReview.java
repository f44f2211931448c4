package org.candour.web.cases.returns;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.time.EventTime;
import org.candour.engine.reports.ReviewAnswer;
import org.candour.engine.reports.ReviewAnswers;
import org.candour.web.common.form.FormData;

/** Starts a request for returns with the terms and period that the review's decision recorded. */
final class TermsOfReview {
  private TermsOfReview() {}

  /**
   * Only answers with one of these meanings are copied, so the reasons for the decision stay with
   * its readers.
   */
  static FormData addTo(FormData form, CaseView view, RequestTarget target) {
    FormData data = form;
    List<String> terms = new ArrayList<>();
    for (ReviewAnswer answer : decided(view, target)) {
      Meaning meaning = answer.field().meaning();
      Optional<LocalDate> day = answer.value().open().moment().map(EventTime::day);
      if (meaning == Meaning.TERMS) {
        terms.add(answer.field().label() + "\n" + answer.text());
      } else if (meaning == Meaning.PERIOD_START && day.isPresent()) {
        data = data.with(AgencyEvent.AgenciesAsked.PERIOD_FROM, day.get());
      } else if (meaning == Meaning.PERIOD_END && day.isPresent()) {
        data = data.with(AgencyEvent.AgenciesAsked.PERIOD_TO, day.get());
      }
    }
    return terms.isEmpty()
        ? data
        : data.with(AgencyEvent.AgenciesAsked.WORDS, String.join("\n\n", terms));
  }

  private static List<ReviewAnswer> decided(CaseView view, RequestTarget target) {
    ReviewAnswers answers =
        new ReviewAnswers(
            view.framework(), view.assessment().facts(), target.review(), view.referrals(), true);
    return target.step().stream()
        .flatMap(returns -> target.review().decisionsBefore(returns.step()).stream())
        .flatMap(answers::of)
        .toList();
  }
}
