package org.candour.engine.access;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Verdict;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Redacts the answers in a case that one person may not see, because they feed a paper that is
 * restricted to others or not yet available to them.
 *
 * <p>The entries remain without those answers: that something was done, and when, is not
 * restricted. Nor are the facts of the case.
 */
final class AnswerRedactor {
  private final CaseFile caseFile;
  private final Assessment assessment;
  private final Authority authority;
  private final CaseReader reader;
  private final PersonId person;
  private final Set<String> agencies;
  private final Set<String> startedReviews;
  private final boolean seesAll;
  private final Set<ReviewStepKey> hidden = new HashSet<>();
  private final Set<ReviewStepKey> shared = new HashSet<>();
  private final List<Reason> reasons = new ArrayList<>();
  private final List<PaperStatus> papers = new ArrayList<>();

  AnswerRedactor(CaseFile caseFile, Assessment assessment, CaseReader reader) {
    this.caseFile = caseFile;
    this.assessment = assessment;
    this.authority = caseFile.authorityAt(assessment.about());
    this.reader = reader;
    this.person = reader.person();
    this.agencies =
        caseFile
            .appointmentsAt(assessment.about())
            .agenciesOf(person, LondonTime.dayOf(assessment.about()));
    this.seesAll = reader.audits();
    this.startedReviews =
        assessment.reviews().stream().map(ReviewStatus::review).collect(Collectors.toSet());
    assessment.reviews().forEach(review -> read(review, assessment));
    applyToEveryReferral();
  }

  /**
   * Referrals belong to the case, so a paper that shares one shares them all. A reader whose own
   * reviews withhold the referral gets none, and a review that was set aside withholds nothing.
   */
  private void applyToEveryReferral() {
    List<ReviewStepKey> referrals =
        startedReviews.stream().map(id -> new ReviewStepKey(id, Paper.REFERRAL)).toList();
    if (referrals.stream().anyMatch(shared::contains)) {
      shared.addAll(referrals);
      referrals.forEach(hidden::remove);
    } else if (!seesAll
        && reader.reads(ReviewType.OF_CASE)
        && referrals.stream()
            .filter(key -> reader.reads(key.review()))
            .allMatch(hidden::contains)) {
      hidden.addAll(referrals);
    } else {
      assessment.reviews().stream()
          .filter(ReviewStatus::isSetAside)
          .forEach(review -> hidden.remove(new ReviewStepKey(review.review(), Paper.REFERRAL)));
    }
  }

  private void read(ReviewStatus review, Assessment now) {
    Optional<Framework> framework = caseFile.frameworks().version(review.version());
    if (framework.isEmpty()) {
      return;
    }
    PaperAccessPolicy ofReview =
        new PaperAccessPolicy(caseFile, framework.get(), now, review, now.about());
    Set<String> open = new HashSet<>();
    for (Paper paper : ofReview.all()) {
      List<Reason> against = seesAll ? List.of() : ofReview.restrictions(paper, person);
      if (awaitsDocuments(paper, review)) { // restricted, but neither listed nor explained yet
        if (!against.isEmpty()) {
          paper.drawnFrom().forEach(step -> hidden.add(new ReviewStepKey(review.review(), step)));
        }
        continue;
      }
      if (paper.seenBy().isEmpty() && !reader.reads(review.review())) {
        papers.add(PaperStatus.of(review, paper, List.of(CaseVisibilityFilter.LEAST_DISCLOSURE)));
        continue;
      }
      papers.add(PaperStatus.of(review, paper, against));
      if (against.isEmpty()) {
        open.addAll(paper.seenBy().isEmpty() ? List.of() : paper.drawnFrom());
      } else {
        paper.drawnFrom().forEach(step -> hidden.add(new ReviewStepKey(review.review(), step)));
        reasons.addAll(against);
      }
    }
    open.forEach(step -> shared.add(new ReviewStepKey(review.review(), step)));
    hidden.removeAll(shared);
  }

  /** Whether a paper is drawn only from steps that take documents, and none of them has begun. */
  private static boolean awaitsDocuments(Paper paper, ReviewStatus review) {
    return !paper.drawnFrom().isEmpty()
        && paper.drawnFrom().stream()
            .allMatch(
                id ->
                    review
                        .step(id)
                        .filter(
                            step ->
                                step.state() == StepStatus.State.WAITS
                                    || step.state() == StepStatus.State.NOT_ASKED)
                        .filter(
                            step ->
                                step.step().questions().stream()
                                    .anyMatch(PathwayQuestion::isUpload))
                        .isPresent());
  }

  /** The steps and referrals behind the papers that the framework names this person for. */
  Set<ReviewStepKey> shared() {
    return shared;
  }

  /** Whether a paper that is restricted to others keeps the answers of a step from this person. */
  boolean hides(ReviewStepKey step) {
    return hidden.contains(step);
  }

  /** Returns every paper of the case, with whether this person may see it. */
  List<PaperStatus> papers() {
    return List.copyOf(papers);
  }

  /** Returns the reasons for redaction; empty if nothing is withheld. */
  List<Reason> reasons() {
    return hidden.isEmpty() ? List.of() : reasons.stream().distinct().toList();
  }

  /** Returns the journal with the withheld answers removed. */
  Journal redact(List<JournalEntry> journal, Set<Long> sequences) {
    return Journal.of(
        journal.stream()
            .map(entry -> sequences.contains(entry.sequence()) ? without(entry) : entry)
            .toList());
  }

  private static JournalEntry without(JournalEntry entry) {
    return new JournalEntry(
        entry.subject(),
        entry.sequence(),
        entry.metadata(),
        without(entry.event()),
        without(entry.verdict()));
  }

  /**
   * Redacts flags too: a flag may quote an answer, and its rule reveals which question was asked.
   */
  private static Verdict without(Verdict verdict) {
    return new Verdict(
        verdict.effective(),
        verdict.marks().stream()
            .filter(flag -> flag.kind() != EntryFlag.Kind.NOTE)
            .filter(flag -> flag.kind() != EntryFlag.Kind.GAP)
            .map(flag -> quotesNothing(flag) ? flag : without(flag))
            .toList(),
        verdict.criteria());
  }

  private static boolean quotesNothing(EntryFlag flag) {
    return flag.kind() == EntryFlag.Kind.LATE
        || flag.kind() == EntryFlag.Kind.OUTSIDE
        || flag.kind() == EntryFlag.Kind.UNDATED;
  }

  private static EntryFlag without(EntryFlag flag) {
    return new EntryFlag(flag.kind(), Optional.empty(), "You cannot see the details of this flag.");
  }

  /**
   * The response chosen for a duty, or a reply's Yes or No, is redacted with the rest of the
   * answers.
   */
  private static JournalEvent without(JournalEvent event) {
    if (event instanceof FileAttached file) {
      return file.withheld();
    }
    if (event instanceof QuestionEvent.QuestionReplied reply) {
      return new QuestionEvent.QuestionReplied(
          reply.review(),
          reply.step(),
          reply.agency(),
          reply.question(),
          reply.files(),
          Optional.empty(),
          Map.of());
    }
    return event instanceof StepDone done
        ? new StepDone(done.review(), done.step(), done.agency(), Optional.empty(), Map.of())
        : event.withAnswers(Map.of());
  }

  /** Returns the review without the responses to duties whose answers are withheld. */
  ReviewStatus redact(ReviewStatus review, Set<Long> sequences) {
    return hidden.isEmpty()
        ? review
        : review.with(
            review.steps().stream().map(step -> redact(review.review(), step, sequences)).toList());
  }

  private StepStatus redact(String review, StepStatus step, Set<Long> sequences) {
    return step.step() instanceof Step.Obligation
            && hidden.contains(new ReviewStepKey(review, step.step().id()))
        ? step.withholding(agencies, step.sequence().map(sequences::contains).orElse(true))
        : step;
  }

  /** Returns the sequence numbers of the entries to redact, including their corrections. */
  Set<Long> redactedSequenceNumbers(List<JournalEntry> journal) {
    Set<Long> sequences = new HashSet<>();
    Set<Long> takenBack = withdrawnReturns();
    for (JournalEntry entry : journal) {
      JournalEvent event = entry.event();
      boolean corrects =
          ReviewJournalIndex.targetEntry(event).map(sequences::contains).orElse(false);
      boolean forOthers =
          isHidden(event) || isIneffectiveReferral(entry) || takenBack.contains(entry.sequence());
      if (corrects
          || (forOthers && !isOwn(entry) && !reader.isSharedWith(entry))
          || isUnsentAttachment(entry)) {
        sequences.add(entry.sequence());
      }
    }
    return sequences;
  }

  /**
   * Returns withdrawn returns and files removed from a return. The panel must not read them, even
   * in a historical view of the case.
   */
  private Set<Long> withdrawnReturns() {
    return seesAll
        ? Set.of()
        : caseFile.journal().known().stream()
            .filter(known -> known.withdrawn() && isOfReturn(known.event()))
            .map(KnownEntry::sequence)
            .collect(Collectors.toSet());
  }

  private static boolean isOfReturn(JournalEvent event) {
    return (event instanceof StepDone
            || event instanceof FileAttached
            || event instanceof QuestionEvent.QuestionReplied)
        && agencyOf(event).isPresent();
  }

  /**
   * A referral without effect started no review, so no rule says who may see that review's papers.
   * Its answers are shown only to people who see everything.
   */
  private boolean isIneffectiveReferral(JournalEntry entry) {
    return !seesAll
        && entry.event() instanceof ReviewOpened opened
        && !startedReviews.contains(opened.review())
        && caseFile
            .frameworks()
            .version(entry.metadata().framework())
            .map(
                framework ->
                    framework.papers().values().stream().anyMatch(paper -> of(opened, paper)))
            .orElse(false);
  }

  private static boolean of(ReviewOpened opened, Paper paper) {
    return paper.review().equals(opened.type())
        && paper.drawnFrom().contains(Paper.REFERRAL)
        && !paper.seenBy().isEmpty();
  }

  /** A file attached to a return is visible only to the agency until the return is submitted. */
  private boolean isUnsentAttachment(JournalEntry entry) {
    return entry.event() instanceof FileAttached file
        && file.agency().filter(agency -> !authority.represents(person, agency)).isPresent()
        && !authority.isBusinessUnit(entry.metadata().by().person())
        && file.of()
            .flatMap(key -> assessment.step(key.review(), key.step()))
            .filter(step -> !step.byAgency().containsKey(file.agency().get()))
            .isPresent()
        && caseFile
            .journal()
            .active(QuestionEvent.QuestionReplied.class)
            .noneMatch(reply -> reply.files().contains(entry.sequence()));
  }

  private boolean isHidden(JournalEvent event) {
    if (event instanceof QuestionEvent question) {
      return hides(question.returnKey());
    }
    if (event instanceof FurtherReferralEvent.ReferralAdded added) {
      return hidden.contains(new ReviewStepKey(added.review(), Paper.REFERRAL));
    }
    if (event instanceof CommentEvent comment && comment.concernsReport()) {
      return assessment
          .review(comment.review())
          .filter(review -> ReportAccess.quotesRestrictedPaper(review, papers))
          .isPresent();
    }
    if (event instanceof CommentEvent comment) { // a comment may quote the draft
      return assessment
          .review(comment.review())
          .flatMap(review -> ReviewDocument.find(review.type(), comment.document()))
          .filter(
              document ->
                  hidden.contains(new ReviewStepKey(comment.review(), document.step().id())))
          .isPresent();
    }
    if (event instanceof ReportEvent report) {
      return assessment
          .review(report.review())
          .filter(
              review ->
                  ReportAccess.quotesRestrictedPaper(review, papers) || hidesAuditReport(review))
          .isPresent();
    }
    if (event instanceof FileAttached file) {
      return file.of()
          .map(reviewStepKey -> new ReviewStepKey(reviewStepKey.review(), reviewStepKey.step()))
          .map(hidden::contains)
          .orElse(false);
    }
    return PaperSource.reviewOf(event)
        .flatMap(review -> PaperSource.stepOf(event).map(step -> new ReviewStepKey(review, step)))
        .map(hidden::contains)
        .orElse(false);
  }

  /** An audit's report can be written before its step begins, when its paper is not yet listed. */
  private boolean hidesAuditReport(ReviewStatus review) {
    return AuditReportTemplate.of(review.type())
        .filter(report -> hidden.contains(new ReviewStepKey(review.review(), report.step().id())))
        .isPresent();
  }

  /** People can always see their own answers and those of their agency. */
  private boolean isOwn(JournalEntry entry) {
    return entry.metadata().by().person().equals(person)
        || agencyOf(entry.event()).map(agencies::contains).orElse(false);
  }

  private static Optional<String> agencyOf(JournalEvent event) {
    if (event instanceof QuestionEvent question) {
      return Optional.of(question.agency());
    }
    return event instanceof FileAttached file ? file.agency() : PaperSource.agencyOf(event);
  }
}
