package org.candour.engine.reports;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.Prefill;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Enforcement;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.validation.Journal;

/** Finds what a review's report still lacks, for its validator and its page. */
public record ReportContent(
    ReportTemplate template, ReportStatus status, ReviewAnswers answers, ActionPlan plan) {

  /** Reads a review's report from the whole journal. */
  public static ReportContent of(
      Framework framework, Assessment assessment, ReviewStatus review, CaseFile caseFile) {
    Journal journal = caseFile.journal();
    return new ReportContent(
        review.type().report().orElseThrow(),
        ReportStatus.of(review.review(), journal),
        new ReviewAnswers(
            framework,
            assessment.facts(),
            review,
            new CaseReferrals(journal, caseFile.frameworks().versions()),
            true),
        assessment.plan());
  }

  /** Returns the required sections that are empty. */
  public List<ReportTemplate.Section> missing() {
    return template.sections().stream()
        .filter(section -> !section.optional() && isEmpty(section))
        .toList();
  }

  public boolean isEmpty(ReportTemplate.Section section) {
    return !hasText(section) && !hasAnswer(section) && (section.needsText() || !hasTables(section));
  }

  /**
   * Returns the questions that the policy leaves to this section, unless they were answered at
   * their step, which then starts the section's text. Neither the section's text nor an answer to
   * another question answers them.
   */
  public List<PathwayQuestion> questions(ReportTemplate.Section section) {
    List<PathwayQuestion> left =
        answers.review().steps().stream()
            .filter(step -> step.state() != StepStatus.State.NOT_ASKED)
            .flatMap(this::leftToReport)
            .sorted(Comparator.comparing(question -> !isRequired(question)))
            .toList();
    return section.answers().stream()
        .distinct()
        .filter(id -> isAskedIn(section, id))
        .flatMap(id -> left.stream().filter(question -> question.field().id().equals(id)).limit(1))
        .toList();
  }

  /** A question that several sections draw on is asked once. */
  private boolean isAskedIn(ReportTemplate.Section section, String question) {
    return template.sections().stream()
        .filter(other -> !other.optional() && other.answers().contains(question))
        .findFirst()
        .equals(Optional.of(section));
  }

  /** Whether a section has a question or a box with this id. */
  public boolean takes(ReportTemplate.Section section, String id) {
    Stream<String> agencies =
        answers.returns(template).stream()
            .filter(asked -> section.shows().contains(ReportTemplate.Listing.AGENCIES))
            .map(asked -> ReportBoxIds.ofAgency(asked.agency()));
    return id.equals(ReportBoxIds.SUMMARY)
        || (id.equals(ReportBoxIds.EVENTS) && template.listsKeyEvents(section))
        || Stream.of(
                questions(section).stream().map(question -> question.field().id()),
                answers.statementsIn(section, template).stream().map(ReportBoxIds::ofStatement),
                agencies)
            .flatMap(ids -> ids)
            .anyMatch(id::equals);
  }

  /** Returns the answer that was saved in the report. */
  public Optional<Value> answer(PathwayQuestion question) {
    return Optional.ofNullable(status.answers().get(question.field().id()))
        .filter(answer -> !(answer instanceof Value.Nil));
  }

  public List<PathwayQuestion> unanswered(ReportTemplate.Section section) {
    return questions(section).stream()
        .filter(question -> answer(question).isEmpty())
        .filter(question -> !isListed(section, question) || recommendations(section).isEmpty())
        .toList();
  }

  /** Whether the section's list of recommendations answers a question. */
  public boolean isListed(ReportTemplate.Section section, PathwayQuestion question) {
    return question.field().meaning() == Meaning.RECOMMENDATIONS
        && template.listsRecommendations(section);
  }

  /** Whether sign-off needs its answer. A reason for having none can be given as the answer. */
  public static boolean isRequired(PathwayQuestion question) {
    return question.rule().filter(rule -> rule.level().compareTo(Enforcement.WARN) < 0).isPresent();
  }

  public List<Value> recommendations(ReportTemplate.Section section) {
    return template.listsRecommendations(section) ? status.recommendations() : List.of();
  }

  private boolean hasAnswer(ReportTemplate.Section section) {
    return !recommendations(section).isEmpty()
        || questions(section).stream().anyMatch(question -> answer(question).isPresent());
  }

  private Stream<PathwayQuestion> leftToReport(StepStatus step) {
    return step.step().questions().stream()
        .filter(PathwayQuestion::isAnsweredInReport)
        .filter(
            question ->
                status.hasAnswer(question.field().id())
                    || answers
                        .of(step)
                        .noneMatch(
                            given ->
                                given.field().equals(question.field())
                                    || question
                                        .unlessAnswered()
                                        .equals(Optional.of(given.field().id()))))
        .filter(question -> question.concerns(step.asMade().outcome().orElse(""), answers.facts()))
        .filter(
            question ->
                !question.prefill().equals(Optional.of(Prefill.ABSENT_AGENCIES))
                    || lacksReturn()
                    || answers.meetings(step).anyMatch(this::lacksAgency));
  }

  /** Whether an agency's own seat was empty, unless that seat neither counts nor votes. */
  private boolean lacksAgency(Sitting meeting) {
    List<String> taken =
        meeting.present().stream().flatMap(attendee -> attendee.seat().stream()).toList();
    return Stream.ofNullable(answers.framework().bodies().get(meeting.body()))
        .flatMap(constitution -> constitution.body().seatsFor(answers.facts()).stream())
        .filter(seat -> seat.agency().isPresent() && seat.countsOrVotes())
        .anyMatch(seat -> !taken.contains(seat.id()));
  }

  private boolean lacksReturn() {
    ReviewType type = answers.review().type();
    return answers.review().steps().stream()
        .filter(step -> type.asksForReturn(step.step()) && template.drawsOn(type, step.step().id()))
        .anyMatch(step -> !step.byAgency().keySet().containsAll(step.agencies()));
  }

  /**
   * Whether a section has text that was saved in the report or recorded with a decision. What the
   * referral and the agencies said is material for that text, and proves nothing about the report.
   */
  public boolean isWritten(ReportTemplate.Section section) {
    return hasAnswer(section)
        || hasText(section, answer -> answer.origin() == ReviewAnswer.Origin.DECISION);
  }

  /** Returns the actions that the report lists. */
  public List<ActionStatus> actions() {
    ReviewStatus review = answers.review();
    return plan.actions().stream()
        .filter(action -> action.review().equals(review.review()))
        .filter(
            action -> action.step().map(step -> template.drawsOn(review.type(), step)).orElse(true))
        .toList();
  }

  private boolean hasText(ReportTemplate.Section section) {
    return hasText(section, answer -> true);
  }

  private boolean hasText(ReportTemplate.Section section, Predicate<ReviewAnswer> counts) {
    return status
        .savedText(section.id())
        .map(saved -> !(saved instanceof Value.Nil))
        .orElseGet(
            () ->
                answers.in(section, template).stream()
                    .filter(ReviewAnswer::isNarrative)
                    .filter(
                        answer ->
                            !status.answersReplaceCopies(section.id())
                                || appearsBesideAnswers(section, answer))
                    .anyMatch(counts));
  }

  /**
   * Whether a section prints this part of the record whatever its questions' answers say: a
   * decision's own words, or what comes with its tables.
   */
  public static boolean appearsBesideAnswers(ReportTemplate.Section section, ReviewAnswer answer) {
    return answer.origin() == ReviewAnswer.Origin.DECISION
        || !section.answers().contains(answer.field().id());
  }

  private boolean hasTables(ReportTemplate.Section section) {
    return section.shows().stream()
            .anyMatch(listing -> listing != ReportTemplate.Listing.ACTIONS || !actions().isEmpty())
        || answers.in(section, template).stream().anyMatch(answer -> !answer.isNarrative());
  }

  /** Whether every required section is written, and every required question answered. */
  public boolean isComplete() {
    return missing().isEmpty()
        && template.sections().stream()
            .flatMap(section -> unanswered(section).stream())
            .noneMatch(ReportContent::isRequired);
  }
}
