package org.candour.engine.documents;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.PlanRequirements;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.UnapprovedSending;
import org.candour.engine.commission.Commission;
import org.candour.engine.decisions.SittingReadiness;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Lists what a case's entries were recorded without and still lack. Such an entry reports a past
 * event, was imported, or was stored by an earlier release. The flag on the entry is permanent, but
 * a gap closes once the answer, document or step has been supplied.
 */
public final class Gaps {
  /** Describes a step that publishes and was recorded without a release. */
  public static final String WITHOUT_RELEASE =
      "Recorded without the search for personal details or a second person’s confirmation.";

  /** Describes a step for each person that was recorded as a whole. */
  public static final String WITHOUT_CONTACTS = "Recorded without the contact made with each ";

  /** Ends the description of a sign-off that left comments unanswered. */
  public static final String UNANSWERED = " not been answered.";

  public static final String WITHOUT_DECLARATIONS =
      "Recorded before every voting member had made their declarations.";
  public static final String WITHOUT_CHAIR = "Recorded without a chair.";
  public static final String WITHOUT_CONTENT = "Recorded without any information or file.";

  public static final String WITHOUT_HIDE_ADDRESS =
      "Recorded without saying whether the address must be hidden.";

  public static final String WITHOUT_REPORT = UnapprovedSending.GAP;

  public static final String WITHOUT_TEXT_CHECK =
      "Recorded without checking that the report’s text is still true.";

  public static final String WITHOUT_LATEST_DECISION =
      "Recorded without the latest decision in the report.";

  private static final Field HOW =
      Field.ofPersonal(
          ActionPlanEvent.Recommended.HOW, "How should practice change?", FieldKind.NARRATIVE);

  private Gaps() {}

  /**
   * Something that an entry lacks.
   *
   * @param step the step that the entry records, if any
   * @param question the answer or document that is missing, if that is what the entry lacks
   * @param skipped the earlier step that was left out, if that is what the entry lacks
   */
  public record Gap(
      JournalEntry entry,
      Optional<ReviewStepKey> step,
      String description,
      Optional<PathwayQuestion> question,
      Optional<Step> skipped) {

    /** Returns the answer that a correction of the entry can supply. */
    public Optional<Field> answer() {
      return description.equals(PlanRequirements.HOW_GAP)
          ? Optional.of(HOW)
          : question.filter(missing -> !missing.isDocument()).map(PathwayQuestion::field);
    }
  }

  /** Describes a missing answer or document. */
  public static String without(PathwayQuestion question) {
    return "Recorded without “" + question.field().label() + "”.";
  }

  /** Describes a step that was left out. */
  public static String before(Step step) {
    return "Recorded before “" + step.name() + "”.";
  }

  /** Returns the open gaps, oldest first. */
  public static List<Gap> in(Assessment assessment, List<JournalEntry> history) {
    Journal journal = Journal.of(history).asOf(assessment.knownAt());
    return journal
        .active()
        .flatMap(
            known ->
                known.entry().verdict().marks().stream()
                    .filter(flag -> flag.kind() == EntryFlag.Kind.GAP)
                    .filter(
                        flag ->
                            PlanRequirements.filledGaps(known.event(), assessment)
                                .noneMatch(flag.says()::equals))
                    .filter(
                        flag -> supplied(known, assessment, journal).noneMatch(flag.says()::equals))
                    .filter(flag -> !isNamedSince(flag, known, journal))
                    .filter(
                        flag -> !flag.says().equals(WITHOUT_RELEASE) || !isReleased(known, journal))
                    .map(flag -> gap(known, flag.says(), assessment))
                    .filter(gap -> !isCompletedSince(gap, known, assessment, journal)))
        .toList();
  }

  private static Gap gap(KnownEntry known, String description, Assessment assessment) {
    Optional<ReviewStepKey> key = ReviewStepKey.from(known.event());
    Optional<ReviewType> type =
        (known.event() instanceof ReviewEvent.ReviewOpened opened
                ? Optional.of(opened.review())
                : key.map(ReviewStepKey::review))
            .flatMap(assessment::review)
            .map(ReviewStatus::type);
    List<PathwayQuestion> questions =
        type.flatMap(
                found ->
                    key.isEmpty()
                        ? Optional.of(found.referral().questions())
                        : found.step(key.get().step()).map(Step::questions))
            .orElse(List.of());
    return new Gap(
        known.entry(),
        key,
        description,
        questions.stream().filter(question -> without(question).equals(description)).findFirst(),
        type.stream()
            .flatMap(found -> found.steps().stream())
            .filter(step -> before(step).equals(description))
            .findFirst());
  }

  /** Whether the question has been answered since, or the person has been removed. */
  private static boolean isAddressSettled(KnownEntry known, Journal journal) {
    return journal
        .active()
        .filter(later -> later.sequence() >= known.sequence())
        .map(KnownEntry::event)
        .filter(
            later ->
                WarnedAddresses.memberOf(later).equals(WarnedAddresses.memberOf(known.event())))
        .anyMatch(
            later ->
                later instanceof FamilyEvent.RelativeRemoved
                    || later.answers().containsKey(FamilyFields.HIDE_ADDRESS));
  }

  /** Whether a correction, the contact log or the author's replies have filled the gap. */
  private static boolean isCompletedSince(
      Gap gap, KnownEntry known, Assessment assessment, Journal journal) {
    if (known.event() instanceof ReportEvent report) {
      return journal
          .active()
          .anyMatch(
              later ->
                  later.sequence() > known.sequence()
                      && later.event() instanceof ReportEvent again
                      && (again instanceof ReportEvent.ReportSubmitted
                          || again instanceof ReportEvent.ReportRedirected
                          || hasFlag(later, gap.description())
                          || (again instanceof ReportEvent.ReportSignedOff
                              && gap.description().equals(WITHOUT_TEXT_CHECK)))
                      && again.review().equals(report.review()));
    }
    if (gap.description().equals(WITHOUT_HIDE_ADDRESS)) {
      return isAddressSettled(known, journal);
    }
    if (gap.description().equals(WITHOUT_CONTENT)) {
      return known.event() instanceof ProgressEvent.StepDone sent
          && ReturnContent.isPresent(sent, journal.known());
    }
    if (gap.description().equals(WITHOUT_CHAIR)) {
      return journal
          .active()
          .anyMatch(
              other ->
                  other.event() instanceof DecisionEvent.AttendanceCorrected corrected
                      && ReviewStepKey.from(corrected).equals(gap.step())
                      && corrected.sitting().chair().isPresent());
    }
    if (gap.description().equals(WITHOUT_DECLARATIONS)) {
      return known.event().basedOnSitting().stream()
          .flatMap(sitting -> new SittingReadiness(sitting).members().stream())
          .allMatch(member -> hasDeclared(member.person(), journal));
    }
    if (gap.answer().isPresent()) {
      return known.event().answers().containsKey(gap.answer().get().id());
    }
    Optional<ReviewStatus> review = gap.step().flatMap(key -> assessment.review(key.review()));
    Optional<StepStatus> step = review.flatMap(found -> found.step(gap.step().get().step()));
    if (step.isEmpty()) {
      return false;
    }
    if (gap.description().equals(WITHOUT_REPORT)) {
      return !lacksReport(review.get(), step.get(), journal);
    }
    if (gap.description().startsWith(WITHOUT_CONTACTS)) {
      return step.get().isDone()
          && journal
              .active(ContactEvent.ContactMade.class)
              .anyMatch(
                  made -> gap.step().get().equals(new ReviewStepKey(made.review(), made.step())));
    }
    return gap.description().endsWith(UNANSWERED)
        && step.get().step().questions().stream()
            .filter(PathwayQuestion::isDocument)
            .allMatch(
                document ->
                    new Comments(review.get().review(), document.field().id(), journal.known())
                            .unanswered()
                        == 0);
  }

  /**
   * Whether a step was recorded without the report that it sends, and none has been supplied. A
   * later sign-off is enough only if the step has an outcome or document, so cannot be repeated.
   */
  public static boolean lacksReport(ReviewStatus review, StepStatus step, Journal journal) {
    Optional<KnownEntry> sent =
        step.sequence().flatMap(journal::find).filter(UnapprovedSending::is);
    return sent.isPresent()
        && !step.doneOutside()
        && ReviewDocuments.of(review, journal)
            .outsideReport()
            .filter(report -> !wasDecidedBetween(report, sent.get(), review))
            .isEmpty()
        && (step.step().needsOnlyAnswers()
            || journal
                .active()
                .filter(later -> later.sequence() > sent.get().sequence())
                .noneMatch(
                    later ->
                        later.event() instanceof ReportEvent.ReportSignedOff signed
                            && signed.review().equals(review.review())));
  }

  /** A report that was attached for an earlier decision is not the one that was sent. */
  private static boolean wasDecidedBetween(
      DocumentVersion report, KnownEntry sent, ReviewStatus review) {
    return review.type().report().stream()
        .flatMap(template -> template.decisions().stream())
        .flatMap(id -> review.step(id).flatMap(StepStatus::sequence).stream())
        .anyMatch(decided -> decided > report.sequence() && decided < sent.sequence());
  }

  private static boolean hasFlag(KnownEntry known, String description) {
    return known.entry().verdict().marks().stream()
        .map(EntryFlag::says)
        .anyMatch(description::equals);
  }

  private static boolean isReleased(KnownEntry known, Journal journal) {
    return journal
        .active()
        .anyMatch(
            other ->
                other.event() instanceof PublicationEvent.ReleasePublished published
                    && ReviewStepKey.from(known.event())
                        .equals(
                            Optional.of(new ReviewStepKey(published.review(), published.step()))));
  }

  /** Returns the descriptions of the gaps that the entry can no longer have. */
  private static Stream<String> supplied(KnownEntry known, Assessment assessment, Journal journal) {
    Optional<ReviewStepKey> key = ReviewStepKey.from(known.event());
    Optional<ReviewStatus> review = key.map(ReviewStepKey::review).flatMap(assessment::review);
    if (review.isEmpty()) {
      return Stream.empty();
    }
    ReviewDocuments documents = ReviewDocuments.of(review.get(), journal);
    Stream<String> stepsDone =
        review.get().steps().stream().filter(StepStatus::isDone).map(done -> before(done.step()));
    Stream<String> questionsAnswered =
        review.get().type().step(key.get().step()).stream()
            .flatMap(step -> step.questions().stream())
            .filter(question -> isSupplied(question, known, documents))
            .map(Gaps::without);
    return Stream.concat(stepsDone, questionsAnswered);
  }

  private static boolean isSupplied(
      PathwayQuestion question, KnownEntry known, ReviewDocuments documents) {
    if (question.isUpload()) {
      return documents
          .latest(question.field().id(), DocumentBinder.agencyOf(known.event()))
          .isPresent();
    }
    return (question.isAnswered(known.event().answers())
            && !question.isBareYesOrNo(known.event().answers()))
        || (question.isDocument() && documents.approved(question.field().id()).isPresent());
  }

  private static boolean isNamedSince(EntryFlag flag, KnownEntry known, Journal journal) {
    return flag.says().equals(Commission.UNNAMED)
        && ReviewStepKey.from(known.event())
            .filter(key -> !Commission.of(journal.known(), key.review()).engagements().isEmpty())
            .isPresent();
  }

  private static boolean hasDeclared(PersonId person, Journal journal) {
    return journal
        .active()
        .anyMatch(
            entry ->
                entry.event() instanceof AccessEvent.DeclarationsMade made
                    && made.person().equals(person));
  }
}
