package org.candour.web.cases.referral;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.ReviewType;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;

/** Asks what a waiting referral lacks to become a review led by another area. */
public record LedElsewhereForm(PublicReferralView view, FormView form) {
  static final String ACTION = "led-elsewhere";

  private static Stream<ReviewType> offered(PublicReferralView view) {
    return view.caller().framework().caseTypes().stream().filter(ReviewType::isLedElsewhere);
  }

  private static Stream<PathwayQuestion> unanswered(PublicReferralView view, ReviewType type) {
    return view.sent().stream()
        .flatMap(
            sent ->
                type.referral().askedQuestions().stream()
                    .filter(
                        asked ->
                            !asked.isDocument()
                                && asked.applies("", sent.facts())
                                && !asked.isAnswered(sent.answersFor(type))));
  }

  static FormAnswers answers(PublicReferralView view, FormData data) {
    return FormAnswers.of(
        offered(view)
            .filter(type -> data.is("type", type.id()))
            .flatMap(type -> unanswered(view, type))
            .toList(),
        data);
  }

  public List<Option> types() {
    return offered(view).map(type -> new Option(type.id(), type.name())).toList();
  }

  /** A question that several types share is asked once. */
  public List<Question> questions() {
    Map<String, Question> questions = new LinkedHashMap<>();
    offered(view)
        .flatMap(type -> unanswered(view, type))
        .forEach(
            asked ->
                questions.putIfAbsent(
                    asked.field().id(), Question.of(asked, form.data(), form.errors())));
    return List.copyOf(questions.values());
  }
}
