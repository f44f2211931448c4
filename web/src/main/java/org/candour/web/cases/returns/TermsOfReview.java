package org.candour.web.cases.returns;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.time.EventTime;
import org.candour.engine.participants.RequestMessage;
import org.candour.engine.reports.ReviewAnswer;
import org.candour.engine.reports.ReviewAnswers;
import org.candour.engine.validation.Journal;
import org.candour.web.common.form.FormData;

/**
 * Starts a request for returns with the terms and period that the review's decision recorded, or
 * with the message that its agencies already have.
 */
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
    String message = sharedMessage(view, target).orElse(String.join("\n\n", terms));
    return message.isEmpty() ? data : data.with(AgencyEvent.AgenciesAsked.WORDS, message);
  }

  /** A message that only some agencies have may not be meant for another. */
  private static Optional<String> sharedMessage(CaseView view, RequestTarget target) {
    ReviewStepKey returns = new ReviewStepKey(target.review().review(), target.stepId());
    Journal journal = Journal.of(view.history());
    List<Optional<String>> messages =
        target.asked().stream()
            .map(agency -> RequestMessage.of(returns, agency, journal).words())
            .distinct()
            .toList();
    return messages.size() == 1 ? messages.get(0) : Optional.empty();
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
