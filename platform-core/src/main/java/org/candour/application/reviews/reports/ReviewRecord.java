package org.candour.application.reviews.reports;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** The answers and attendance of one review, with corrections applied, for reports and letters. */
public final class ReviewRecord {

  private final CaseView view;
  private final ReviewStatus review;
  private final Journal journal;
  private final Family family;

  /**
   * An answer to one of the framework's questions.
   *
   * @param source the agency that gave it, or else the step; empty for a fact of the case
   */
  public record Answer(Field field, Value value, String source, boolean fromAgency) {

    /** Returns the answer as text, with a line for each member of a group. */
    public String text() {
      return field.kind() == FieldKind.GROUP && value.open() instanceof Value.Rows group
          ? group.rows().stream().map(field::displayText).collect(Collectors.joining("\n"))
          : field.displayText(value).replace("\r\n", "\n").strip();
    }

    public boolean isNarrative() {
      return field.kind() == FieldKind.NARRATIVE || field.kind() == FieldKind.GROUP;
    }
  }

  /**
   * Reads a review as it was at an entry.
   *
   * @param view the case as assessed at that entry
   */
  ReviewRecord(CaseView view, ReviewStatus review, long lastEntry) {
    this.view = view;
    this.review = review;
    this.journal =
        Journal.of(view.history().stream().filter(entry -> entry.sequence() <= lastEntry).toList());
    this.family =
        Family.of(journal, Instant.MAX).withFacts(view.assessment().facts(), view.framework());
  }

  /** Reads a review as it is now. */
  public static ReviewRecord current(CaseView view, ReviewStatus review) {
    return new ReviewRecord(view, review, Long.MAX_VALUE);
  }

  CaseView view() {
    return view;
  }

  Family family() {
    return family;
  }

  ReviewStatus review() {
    return review;
  }

  /** Returns the value of a fact, or else every answer to a question that the report can quote. */
  List<Answer> answers(String id, ReportTemplate template) {
    Field fact = view.framework().facts().get(id);
    if (fact != null) {
      return Optional.ofNullable(view.assessment().facts().values().get(id))
          .map(value -> new Answer(fact, value, "", false))
          .stream()
          .toList();
    }
    return Stream.concat(
            referralAnswers(),
            review.steps().stream()
                .filter(step -> template.drawsOn(review.type(), step.step().id()))
                .flatMap(step -> answers(step).stream()))
        .filter(answer -> answer.field().id().equals(id))
        .toList();
  }

  /** Returns the answers to a step's own questions, which leaves out any reason for a departure. */
  public List<Answer> answers(StepStatus step) {
    List<PathwayQuestion> questions = step.step().questions();
    if (step.step().owner() instanceof Owner.ByAgency) {
      return step.byAgency().keySet().stream()
          .sorted(Comparator.comparing(this::agencyName))
          .flatMap(
              agency ->
                  returnOf(step, agency).stream()
                      .flatMap(sent -> answers(questions, sent, agencyName(agency), true)))
          .toList();
    }
    return completion(step).stream()
        .flatMap(entry -> answers(questions, entry.event(), step.step().name(), false))
        .toList();
  }

  private Stream<Answer> referralAnswers() {
    return journal
        .active(ReviewEvent.ReviewOpened.class)
        .filter(opened -> opened.review().equals(review.review()))
        .flatMap(
            opened -> answers(review.type().referral().questions(), opened, "Referral", false));
  }

  private static Stream<Answer> answers(
      List<PathwayQuestion> questions, JournalEvent event, String source, boolean fromAgency) {
    return questions.stream()
        .map(PathwayQuestion::field)
        .flatMap(
            field ->
                Stream.ofNullable(event.answers().get(field.id()))
                    .map(value -> new Answer(field, value, source, fromAgency)))
        .filter(answer -> !answer.text().isEmpty());
  }

  private Optional<ProgressEvent.StepDone> returnOf(StepStatus step, String agency) {
    return journal
        .active(ProgressEvent.StepDone.class)
        .filter(
            done -> done.review().equals(review.review()) && done.step().equals(step.step().id()))
        .filter(done -> done.agency().equals(Optional.of(agency)))
        .reduce((earlier, later) -> later);
  }

  /** Returns the recipient's own reference for the case, if it has been recorded. */
  public Optional<String> recipientReference(ReportTemplate template) {
    return template.referenceQuestion().stream()
        .flatMap(id -> answers(id, template).stream())
        .filter(answer -> answer.value().open() instanceof Value.Text)
        .map(Answer::text)
        .findFirst();
  }

  /** Returns the entry that completed a step. */
  Optional<KnownEntry> completion(StepStatus step) {
    return step.sequence().flatMap(journal::find).filter(KnownEntry::isActive);
  }

  /** Returns the meetings that considered a step, including any that could not agree. */
  Stream<Sitting> meetings(StepStatus step) {
    ReviewStepKey key = new ReviewStepKey(review.review(), step.step().id());
    return journal
        .active()
        .map(KnownEntry::event)
        .filter(event -> ReviewStepKey.from(event).equals(Optional.of(key)))
        .flatMap(event -> event.basedOnSitting().stream());
  }

  String agencyName(String agency) {
    return view.framework().register().agencyName(agency);
  }

  String personName(PersonId person) {
    return PersonNames.nameOf(view.names(), person);
  }
}
