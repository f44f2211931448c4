package org.candour.application.reviews.reports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.domain.body.Attendee;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.Prefill;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * Suggests answers for a decision at a meeting, from the review and the attendance.
 *
 * @param names the names of the attendees, by person id
 */
public record RecordedAnswers(
    CaseView view, ReviewStatus review, Sitting sitting, Map<String, String> names) {

  /** Returns the suggested answer to each question that has one, by question id. */
  public Map<String, String> suggestions(List<PathwayQuestion> questions) {
    Map<String, String> answers = new LinkedHashMap<>();
    for (PathwayQuestion question : questions) {
      question
          .prefill()
          .flatMap(this::text)
          .ifPresent(text -> answers.put(question.field().id(), text));
    }
    return answers;
  }

  /** Empty if the record, as the reader may see it, does not give the answer. */
  public Optional<String> text(Prefill source) {
    Optional<String> text =
        switch (source) {
          case AGENCIES -> contributions().map(RecordedAnswers::contributed);
          case ABSENT_AGENCIES -> contributions().map(RecordedAnswers::absent);
          case DECISION_MAKERS -> Optional.of(decisionMakers());
          case REFERRAL_IN_PACK, RETURNS_IN_PACK, REVIEWER_NAMED, EARLIEST_REMOVAL ->
              Optional.empty();
        };
    return text.filter(answer -> !answer.isEmpty());
  }

  /** Empty if any return is hidden from the reader, since it would be listed as not received. */
  private Optional<Contributions> contributions() {
    boolean hidden =
        view.unseen().stream()
            .filter(unseen -> unseen.review().equals(review.review()))
            .anyMatch(unseen -> unseen.step().owner() instanceof Owner.ByAgency);
    return hidden || !view.reads(review.review())
        ? Optional.empty()
        : Optional.of(
            Contributions.of(
                ReviewRecord.current(view, review),
                RecordedAnswers::hasStarted,
                Optional.of(sitting)));
  }

  private static boolean hasStarted(StepStatus step) {
    return step.state() != StepStatus.State.WAITS && step.state() != StepStatus.State.NOT_ASKED;
  }

  private static String contributed(Contributions contributions) {
    return contributions.contributed().entrySet().stream()
        .map(row -> row.getKey() + ": " + String.join(". ", row.getValue()) + ".")
        .collect(Collectors.joining("\n"));
  }

  static String absent(Contributions contributions) {
    return contributions.absent().isEmpty()
        ? "None"
        : contributions.absent().entrySet().stream()
            .map(row -> row.getKey() + ": " + Contributions.asSentence(row.getValue()) + ".")
            .collect(Collectors.joining("\n"));
  }

  private String decisionMakers() {
    Set<PersonId> voters = DecisionMakers.deciding(view.framework(), sitting);
    List<Attendee> deciding =
        sitting.present().stream()
            .filter(attendee -> voters.contains(attendee.person()))
            .filter(
                attendee ->
                    chairs(attendee)
                        || (attendee.as().seated() && attendee.terms().countsOrVotes()))
            .toList();
    return deciding.stream().map(this::describe).distinct().collect(Collectors.joining("\n"));
  }

  private boolean chairs(Attendee attendee) {
    return sitting.chair().equals(Optional.of(attendee.person()));
  }

  private String describe(Attendee attendee) {
    return Optional.ofNullable(names.get(attendee.person().value()))
            .map(name -> name + ", ")
            .orElse("")
        + attendee.shownAs()
        + (chairs(attendee) ? ", chair" : "");
  }
}
