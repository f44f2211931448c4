package org.candour.engine.participants;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;

/**
 * What the business unit has told one agency about a request for a return.
 *
 * @param legalBasis as it was when the request was sent
 */
public record RequestMessage(Optional<String> words, Optional<String> legalBasis) {
  /** Returns what an agency was last told. */
  public static RequestMessage of(ReviewStepKey returns, String agency, Journal journal) {
    List<AgencyEvent.AgenciesAsked> requests =
        journal
            .active(AgencyEvent.AgenciesAsked.class)
            .filter(
                asked ->
                    asked.review().equals(returns.review()) && asked.step().equals(returns.step()))
            .filter(asked -> asked.agencies().contains(agency))
            .toList();
    return new RequestMessage(
        latest(requests, AgencyEvent.AgenciesAsked.WORDS),
        latest(requests, AgencyEvent.AgenciesAsked.LEGAL_BASIS));
  }

  private static Optional<String> latest(List<AgencyEvent.AgenciesAsked> requests, String key) {
    return requests.stream()
        .flatMap(asked -> Stream.ofNullable(asked.answers().get(key)))
        .reduce((earlier, later) -> later)
        .map(value -> value.open().displayText());
  }

  /**
   * Returns the answer with which a new message gives its legal basis; empty if the step that
   * requests these returns has recorded none. It is a copy, so that agencies are not shown an
   * answer that was given before the policy said what it means.
   */
  public static Map<String, Value> legalBasisFor(
      ReviewStatus review, String returns, Journal journal) {
    return review
        .requestsFor(returns)
        .flatMap(request -> legalBasisIn(request, journal))
        .findFirst()
        .map(
            text ->
                Map.<String, Value>of(AgencyEvent.AgenciesAsked.LEGAL_BASIS, new Value.Text(text)))
        .orElse(Map.of());
  }

  private static Stream<String> legalBasisIn(StepStatus request, Journal journal) {
    Map<String, Value> answers =
        request
            .sequence()
            .flatMap(journal::find)
            .map(known -> known.event().answers())
            .orElse(Map.of());
    return request.step().questions().stream()
        .map(PathwayQuestion::field)
        .filter(field -> field.meaning() == Meaning.LEGAL_BASIS)
        .flatMap(
            field ->
                Stream.ofNullable(answers.get(field.id()))
                    .map(Value::open)
                    .filter(value -> value instanceof Value.Text || value instanceof Value.Choice)
                    .map(field::displayText))
        .filter(text -> !text.isBlank());
  }

  /** Returns it as the agency reads it; empty if nothing was said. */
  public Optional<String> text() {
    return Stream.of(words, legalBasis.map("Legal basis for this request: "::concat))
        .flatMap(Optional::stream)
        .reduce((first, second) -> first + "\n\n" + second);
  }
}
