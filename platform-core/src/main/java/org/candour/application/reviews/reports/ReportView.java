package org.candour.application.reviews.reports;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.sections.SectionGap;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.access.ReportAccess;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.challenges.VisibleChallenge;
import org.candour.engine.documents.Comments;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.reports.SignedVersion;

/**
 * A review's report as shown to a reader.
 *
 * @param sections the content; once submitted, as it was at the submission
 * @param decided whether the decisions that it reports are final
 * @param outdated whether the record has changed since the report was submitted
 */
public record ReportView(
    CaseView caseView,
    ReviewStatus review,
    ReportTemplate template,
    ReportStatus status,
    ReportOpening opening,
    List<ReportSection> sections,
    boolean decided,
    boolean outdated,
    UncheckedText unchecked,
    SignerChoice signerChoice) {

  public ReportView {
    sections = List.copyOf(sections);
  }

  /** Says why a decision in the report needs checking, as when its meeting has lost its quorum. */
  public List<String> doubts() {
    List<Long> decisions =
        template.decisions().stream()
            .flatMap(id -> review.step(id).flatMap(StepStatus::sequence).stream())
            .toList();
    return caseView.assessment().findings().stream()
        .filter(finding -> decisions.contains(finding.sequence()))
        .map(finding -> finding.reason().message())
        .distinct()
        .toList();
  }

  /** Whether it is for the reader to follow up those doubts. */
  public boolean canReviewDecision() {
    return caseView.caller().inBusinessUnit() || ReportSending.of(this).isPresent();
  }

  /** Who did something to the report, in which role and when. */
  public record Act(String name, String role, Instant at) {

    static Act of(JournalEntry entry, CaseView view) {
      Actor actor = entry.metadata().by();

      return new Act(
          PersonNames.nameOf(view.names(), actor.person()),
          actor.capacity(),
          entry.metadata().recorded());
    }
  }

  /** Whether a review has a report that this reader may see. */
  public static boolean isAvailable(CaseView view, ReviewStatus review) {
    return review.type().report().isPresent()
        && (!review.isSetAside() || wasBegun(view, review))
        && view.toDeclare().isEmpty()
        && view.reads(review.review())
        && view.erased().isEmpty()
        && ReportAccess.isUnrestricted(review, view.papers(), view.unseen());
  }

  /**
   * Returns a recommendation's text for a page of its case. Someone who may read the report gets
   * the words of one that was adopted by its number alone, so the result must not be stored or
   * exported.
   */
  public static Value wordsOf(CaseView view, ActionPlan.Recommendation made) {
    return view.assessment()
        .review(made.review())
        .filter(review -> isAvailable(view, review))
        .flatMap(review -> ReportAdoption.referredTo(view, made))
        .orElse(made.text());
  }

  /**
   * Returns a recommendation's number in the report as it was last signed off. It is empty if the
   * report does not list it, or the reader may not read the report.
   */
  public static Optional<Integer> numberInReport(CaseView view, ActionPlan.Recommendation made) {
    return view.assessment()
        .review(made.review())
        .filter(review -> made.fromReport() && isAvailable(view, review))
        .flatMap(review -> ReportAdoption.signedNumber(view, made));
  }

  private static boolean wasBegun(CaseView view, ReviewStatus review) {
    return view.history().stream()
        .anyMatch(
            entry ->
                entry.event() instanceof ReportEvent event
                    && event.review().equals(review.review()));
  }

  public ReportStatus.State state() {
    return status.state();
  }

  public Optional<ReportSection> section(String id) {
    return sections.stream().filter(section -> section.id().equals(id)).findFirst();
  }

  public List<ReportSection> missingSections() {
    return sections.stream().filter(ReportSection::isMissing).toList();
  }

  /** Returns the optional sections that are empty. They do not stop it being sent for sign-off. */
  public List<ReportSection> emptySections() {
    return sections.stream()
        .filter(section -> section.gaps().contains(SectionGap.unwritten(false)))
        .toList();
  }

  /** Returns the copies that were sent for comment, and the comments on them. */
  public Comments comments() {
    return Comments.onReport(review.review(), caseView.history());
  }

  /** Whether comments can still be asked for and made. */
  boolean takesComments() {
    return isWritable() && state() != ReportStatus.State.SIGNED_OFF;
  }

  public boolean canSendForComment() {
    return takesComments() && caseView.caller().inBusinessUnit();
  }

  /** Returns the sending steps' questions that the written sections answer, once signed off. */
  public List<String> coveredQuestions() {
    return !isReadyToSend()
        ? List.of()
        : sections.stream()
            .filter(ReportSection::written)
            .flatMap(section -> section.template().covers().stream())
            .toList();
  }

  /** Returns the people to whom it can be sent for sign-off without a reason. */
  public List<PersonId> signers() {
    return signerChoice.usual();
  }

  /** Returns the passages that the reader can quote; none unless they can edit the report. */
  public List<ReportSource> sources() {
    return canEdit()
        ? ReportSource.in(ReviewRecord.current(caseView, review), template)
        : List.of();
  }

  /** Returns what a section's text suggests as recommendations, until the report lists some. */
  public List<String> suggestedRecommendations(ReportSection section) {
    return status().recommendations().isEmpty() ? section.suggestions() : List.of();
  }

  /**
   * Returns the recommendations that the plan has neither answered nor repeated as actions. A
   * report that lists none, such as one signed before it could, offers its suggestions.
   */
  public List<String> recommendationsWithoutActions() {
    ActionPlan plan = caseView.assessment().plan();
    List<String> answered =
        Stream.concat(
                plan.actions().stream().map(ActionStatus::description),
                plan.recommendations().stream()
                    .filter(made -> !plan.unanswered().contains(made))
                    .map(ActionPlan.Recommendation::text))
            .map(Value::displayText)
            .toList();
    return sections.stream()
        .flatMap(
            section ->
                Stream.concat(
                    section.recommendations().stream(), suggestedRecommendations(section).stream()))
        .filter(item -> !item.equals(Value.Erased.MARKER) && !item.contains(RestrictedWords.MARKER))
        .filter(SuggestedRecommendations::isSomething)
        .filter(recommendation -> !answered.contains(recommendation))
        .distinct()
        .toList();
  }

  /** Whether it was signed off with recommendations that did not join the action plan. */
  public boolean hasRecommendationsOutsidePlan() {
    return state() == ReportStatus.State.SIGNED_OFF
        && !recommendationsWithoutActions().isEmpty()
        && caseView.assessment().plan().ofReview(review.review()).recommendations().isEmpty();
  }

  /** Whether a scrutineer's challenge has to be answered before it is sent for sign-off. */
  public boolean isChallenged() {
    return caseView.challenges().stream()
        .map(VisibleChallenge::challenge)
        .anyMatch(challenge -> challenge.isOpen() && challenge.concernsReport(review.review()));
  }

  /** Whether an edit by the reader leaves the report with them for sign-off. */
  public boolean staysWithEditor() {
    return canSignOff() && decided && signers().contains(reader()) && !isChallenged();
  }

  /** Returns why the version that is fixed went to another signer, if it did. */
  public Optional<String> redirectionReason() {
    Optional<PersonId> signer =
        status.fixedVersion().flatMap(entry -> ReportStatus.signerOf(entry.event()));
    return status
        .redirection()
        .filter(entry -> ReportStatus.signerOf(entry.event()).equals(signer))
        .map(entry -> entry.event().answers().get(ReportEvent.ReportRedirected.REASON))
        .map(Value::displayText);
  }

  public boolean canEdit() {
    return isWritable() && (caseView.caller().inBusinessUnit() || signers().contains(reader()));
  }

  /** Whether the reader may check its text. An outdated version does not show the latest. */
  public boolean canCheck() {
    return canEdit() && !outdated;
  }

  /** Whether it is signed off with the decisions that now stand. */
  public boolean isReadyToSend() {
    return SendingRule.isSignedOff(review, caseView.history());
  }

  /** Returns the command that confirms all the text that this view shows as unchecked, if any. */
  public Optional<ReportCommand> checkOfAllText() {
    return unchecked.needs().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ReportCommand.CheckReportText(
                review.review(), unchecked.sections(), unchecked.recordVersion()));
  }

  public boolean canSignOff() {
    return isWritable() && status.awaitedChair().equals(Optional.of(reader()));
  }

  /** Whether the reader may send it for sign-off, for the first time or again. */
  public boolean canSubmit() {
    boolean needsChair = state() != ReportStatus.State.SIGNED_OFF && !canSignOff();
    return canEdit() && decided && (needsChair || outdated);
  }

  /** Whether the reader may record a step at which the report is sent. */
  public boolean canRecordSending(String step) {
    return caseView.caller().canActForOthers()
        || caseView.assignedTasks().stream()
            .anyMatch(task -> task.review().equals(review.review()) && task.step().equals(step));
  }

  /** Whether a report is with those who draft it, and the caller is one of them. */
  public static boolean awaitsEditingBy(Caller caller, ReportStatus status) {
    return caller.canManageCases()
        && status.awaitedChair().isEmpty()
        && status.state() != ReportStatus.State.SIGNED_OFF;
  }

  private boolean isWritable() {
    return !caseView.caller().closed() && caseView.assessment().closure().isEmpty();
  }

  public PersonId reader() {
    return caseView.caller().user().person();
  }

  public String nameOf(PersonId person) {
    return PersonNames.nameOf(caseView.names(), person);
  }

  /** Returns a person's name as a list of people to choose from shows it. */
  public String labelOf(PersonId person) {
    return caseView.caller().label(person, nameOf(person));
  }

  /** Returns the sequence number that identifies the submitted version. */
  public Optional<Long> submission() {
    return status.fixedVersion().map(JournalEntry::sequence);
  }

  /** Returns every version that has been signed off, oldest first. */
  public List<SignedVersion> signedVersions() {
    return SignedVersion.all(review, caseView.history());
  }

  public Optional<Act> signOff() {
    return opening.signOff();
  }

  /** Returns who asked for changes, while those are outstanding. */
  public Optional<Act> returned() {
    return status
        .response()
        .filter(entry -> state() == ReportStatus.State.CHANGES_REQUESTED)
        .map(entry -> Act.of(entry, caseView));
  }

  public Optional<String> requestedChanges() {
    return status
        .response()
        .map(entry -> entry.event().answers().get(ReportEvent.ReportReturned.REASON))
        .filter(reason -> returned().isPresent())
        .map(Value::displayText);
  }

  boolean withholdsWords() {
    return sections.stream()
        .flatMap(section -> Stream.concat(section.boxTexts(), section.recommendations().stream()))
        .anyMatch(text -> text.contains(RestrictedWords.MARKER));
  }
}
