package org.candour.engine.access;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AccessEvent.RepresentativeAdded;
import org.candour.domain.journal.AccessEvent.RepresentativeRemoved;
import org.candour.domain.journal.ActionEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionsReminded;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.AgencyEvent.AgenciesNamed;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent.FactsRecorded;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Verdict;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.ContactFields;
import org.jspecify.annotations.Nullable;

/** Applies each entry's {@link Audience} to one reader of a case. */
final class EntryFilter {
  private final CaseReader reader;
  private final Assessment assessment;
  private final Set<ReviewStepKey> shared;
  private final Set<JournalEvent> replyFiles = new HashSet<>();
  private final List<JournalEntry> visible = new ArrayList<>();
  private final Map<Long, Disclosure> disclosed = new HashMap<>();

  private @Nullable AuditReader auditReader;

  private enum Disclosure {
    WHOLE,
    /** Without its answers, its marks and the other agencies or actions that it names. */
    REDACTED,
    HIDDEN;

    static Disclosure wholeIf(boolean allowed) {
      return allowed ? WHOLE : HIDDEN;
    }
  }

  /**
   * Filters a journal.
   *
   * @param shared the steps, or referrals, that the framework explicitly shares with this reader
   */
  EntryFilter(
      CaseReader reader,
      Assessment assessment,
      Set<ReviewStepKey> shared,
      List<JournalEntry> journal) {
    this.reader = reader;
    this.assessment = assessment;
    this.shared = shared;
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof QuestionEvent.QuestionReplied reply) {
        journal.stream()
            .filter(file -> reply.files().contains(file.sequence()))
            .forEach(file -> replyFiles.add(file.event()));
      }
    }
    UnitOnlyEntries unitOnly = UnitOnlyEntries.in(journal);
    for (int index = 0; index < journal.size(); index++) {
      JournalEntry entry = journal.get(index);
      Disclosure disclosure =
          !unitOnly.includes(entry) && isOwnOrShared(entry)
              ? Disclosure.WHOLE
              : disclosure(journal, index);
      disclosed.put(entry.sequence(), disclosure);
      if (disclosure != Disclosure.HIDDEN) {
        visible.add(disclosure == Disclosure.WHOLE ? entry : redacted(entry));
      }
    }
  }

  /** The person who linked two cases may since have lost access to the other. */
  private boolean isOwnOrShared(JournalEntry entry) {
    return !(entry.event() instanceof CaseLinkEvent)
        && (reader.wrote(entry) || reader.isSharedWith(entry) || reader.carried().includes(entry));
  }

  List<JournalEntry> visible() {
    return visible;
  }

  /** The places of the entries that are shown in part. */
  Set<Long> redactedSequences() {
    return sequences(Disclosure.REDACTED);
  }

  Set<Long> hiddenSequences() {
    return sequences(Disclosure.HIDDEN);
  }

  private Set<Long> sequences(Disclosure wanted) {
    return disclosed.entrySet().stream()
        .filter(row -> row.getValue() == wanted)
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  private Disclosure disclosure(List<JournalEntry> journal, int index) {
    JournalEvent event = journal.get(index).event();
    String review = reviewOf(event);
    boolean reads = reader.reads(review);
    if (reader.isReviewer(review) && isAboutCosts(event)) {
      return Disclosure.REDACTED;
    }
    return switch (EventTraits.of(event).audience()) {
      case REVIEW ->
          Disclosure.wholeIf(
              reads
                  && !(event instanceof ReportEvent.ReportSectionSaved
                      && auditReader(journal).owes()));
      case REFERRAL ->
          Disclosure.wholeIf(
              reads
                  || isSharedFurtherReferral(event)
                  || referralOf(journal, index).filter(this::seesReferral).isPresent());
      case FAMILY -> Disclosure.wholeIf(reads || isInOwnReferral(journal, index));
      case AGENCY -> reads ? Disclosure.WHOLE : ownPart(agenciesIn(event), reader::represents);
      case TASK -> Disclosure.wholeIf(reads || isShared(event) || isOwnTask(event));
      case DELIBERATION ->
          Disclosure.wholeIf(
              reads || isShared(event) || wasPresent(event) || isOnReceivedReport(event));
      case ACTION -> action(event);
      case CONTACT -> reasonFor(reader.handlesContacts(), reads, event);
      case CONTACT_PAUSE -> Disclosure.wholeIf(reads || reader.handlesContacts());
      case AUDIT -> audit(journal, journal.get(index));
      case COMMISSIONERS -> commission((CommissionEvent) event, reads);
      case ATTACHMENT -> Disclosure.wholeIf(reads || seesFile((FileAttached) event));
      case AMENDED_ENTRY -> amendment(event);
      case CASE_STATUS -> reads ? Disclosure.WHOLE : Disclosure.REDACTED;

      case ACCESS_MANAGERS -> reasonFor(reader.managesAccess(), reads, event);
      case CONFLICT_MANAGERS, RETENTION_MANAGERS ->
          reasonFor(reader.inBusinessUnit(), reads, event);
      case CONFIRMATION -> Disclosure.wholeIf(reader.audits());
      case BUSINESS_UNIT -> Disclosure.wholeIf(reader.inBusinessUnit());
      case PINNED_ENTRY ->
          disclosed.getOrDefault(((LogEvent.LogEntryPinned) event).entry(), Disclosure.HIDDEN);
      case AUTHOR, BOTH_CASES -> Disclosure.HIDDEN;
      case AUDITORS -> reasonFor(reader.audits(), reads, event);
      case MEETING, AGENDA_ITEM, MEETING_PAPERS -> Disclosure.HIDDEN; // not in a case's journal
    };
  }

  private AuditReader auditReader(List<JournalEntry> journal) {
    if (auditReader == null) {
      auditReader = new AuditReader(reader, assessment, journal);
    }
    return auditReader;
  }

  private Disclosure audit(List<JournalEntry> journal, JournalEntry entry) {
    if (auditReader(journal).readsWhole(entry)) {
      return Disclosure.WHOLE;
    }
    return auditReader(journal).knowsOf((AuditEvent) entry.event())
        ? Disclosure.REDACTED
        : Disclosure.HIDDEN;
  }

  private Disclosure commission(CommissionEvent event, boolean reads) {
    if (!reader.isReviewer(event.review())) {
      boolean appoints = reader.audits() || reader.appointsReviewer(event.review());
      if (reads) {
        return appoints || !(event instanceof CommissionEvent.ReviewerRemoved)
            ? Disclosure.WHOLE
            : Disclosure.REDACTED;
      }
      if (!appoints || awaitsAppointment(event.review())) {
        return Disclosure.wholeIf(appoints);
      }
    }
    return event instanceof CommissionEvent.ReviewerAppointed
            || event instanceof CommissionEvent.ReviewerRemoved
        ? Disclosure.REDACTED
        : Disclosure.HIDDEN;
  }

  /** Someone who is not a full reader needs the quotes only while there is a choice to make. */
  private boolean awaitsAppointment(String review) {
    return assessment
        .review(review)
        .flatMap(found -> found.type().appointingStep().flatMap(step -> found.step(step.id())))
        .filter(step -> step.state() == StepStatus.State.OPEN)
        .isPresent();
  }

  /** Whether it belongs to a step that the quotes or the costs opened, and so may repeat them. */
  private boolean isAboutCosts(JournalEvent event) {
    return ReviewStepKey.from(event)
        .flatMap(key -> assessment.stepDefinition(key.review(), key.step()))
        .filter(Step::concernsCosts)
        .isPresent();
  }

  private static Disclosure reasonFor(boolean manages, boolean reads, JournalEvent event) {
    if (manages) {
      return Disclosure.WHOLE;
    }
    if (!reads) {
      return Disclosure.HIDDEN;
    }
    return event.answers().isEmpty() ? Disclosure.WHOLE : Disclosure.REDACTED;
  }

  /** The review that an entry belongs to, or {@link ReviewType#OF_CASE}, as every referral does. */
  private static String reviewOf(JournalEvent event) {

    if (event instanceof CommentEvent comment) {
      return comment.review();
    }
    if (event instanceof QuestionEvent question) {
      return question.review();
    }
    if (event instanceof ProposalEvent proposal) {
      return proposal.review();
    }
    if (event instanceof PublicationEvent publication) {
      return publication.review();
    }
    if (event instanceof LearningEvent learning) {
      return learning.review();
    }
    if (event instanceof ReportEvent report) {
      return report.review();
    }
    Optional<String> review =
        event instanceof FileAttached file
            ? file.of().filter(key -> key.step().equals(Paper.REFERRAL)).isPresent()
                ? Optional.empty()
                : file.review()
            : ReviewJournalIndex.reviewOf(event);
    return review.orElse(ReviewType.OF_CASE);
  }

  /** A referral form is stored as its facts followed by the opening of the review. */
  private static Optional<String> referralOf(List<JournalEntry> journal, int index) {
    JournalEntry entry = journal.get(index);
    JournalEntry opening =
        entry.event() instanceof FactsRecorded && index + 1 < journal.size()
            ? journal.get(index + 1)
            : entry;
    return opening.event() instanceof ReviewOpened opened
            && opening.metadata().equals(entry.metadata())
        ? Optional.of(opened.review())
        : Optional.empty();
  }

  /** The family in a referral is stored after the opening of the review. */
  private boolean isInOwnReferral(List<JournalEntry> journal, int index) {
    int opening = index;
    while (opening > 0 && journal.get(opening).event() instanceof FamilyEvent) {
      opening--;
    }
    return journal.get(opening).event() instanceof ReviewOpened opened
        && journal.get(opening).metadata().equals(journal.get(index).metadata())
        && reader.referred(opened.review());
  }

  /** Having referred the case gives no right to read what others referred. */
  private boolean isSharedFurtherReferral(JournalEvent event) {
    return event instanceof FurtherReferralEvent further
        && shared.contains(new ReviewStepKey(further.review(), Paper.REFERRAL));
  }

  private boolean seesReferral(String review) {
    return reader.referred(review)
        || (assessment.matter().isPresent() && reader.isAskedForReturn())
        || shared.contains(new ReviewStepKey(review, Paper.REFERRAL));
  }

  private boolean isShared(JournalEvent event) {
    if (event instanceof QuestionEvent question) {
      // An agency that is shown the others' returns is not shown their questions.
      return shared.contains(question.returnKey()) && !reader.isAskedForReturn();
    }
    return PaperSource.stepOf(event)
        .filter(step -> shared.contains(new ReviewStepKey(reviewOf(event), step)))
        .isPresent();
  }

  private boolean isOwnTask(JournalEvent event) {
    if (event instanceof QuestionEvent question) {
      return reader.represents(question.agency());
    }
    if (event instanceof StepDone done && done.agency().isPresent()) {
      return reader.represents(done.agency().get());
    }
    return ReviewStepKey.from(event).filter(this::isOwnStep).isPresent();
  }

  /** What is recorded about a request as a whole may concern any of the agencies asked. */
  private boolean isOwnStep(ReviewStepKey task) {
    return assessment
        .review(task.review())
        .flatMap(
            review ->
                review
                    .step(task.step())
                    .filter(step -> !(step.step().owner() instanceof Owner.ByAgency))
                    .filter(step -> reader.holds(step.step().owner(), review))
                    .filter(step -> reader.hasTask(review, step)))
        .isPresent();
  }

  /** They are asked to confirm the record of a decision that they attended. */
  private boolean wasPresent(JournalEvent event) {
    return event.basedOnSitting().stream()
        .flatMap(sitting -> sitting.present().stream())
        .anyMatch(attendee -> attendee.person().equals(reader.person()));
  }

  private boolean isOnReceivedReport(JournalEvent event) {
    return ReviewStepKey.from(event)
        .flatMap(
            key ->
                assessment
                    .review(key.review())
                    .flatMap(
                        review ->
                            review
                                .type()
                                .step(key.step())
                                .filter(step -> reader.receivesReport(review, step))))
        .isPresent();
  }

  private boolean seesFile(FileAttached file) {
    if (file.of().isEmpty()) {
      return false;
    }
    ReviewStepKey target = file.of().get();
    if (target.step().equals(Paper.REFERRAL)) {
      return seesReferral(target.review());
    }
    if (assessment.plan().action(target.step(), target.review()).isPresent()) {
      return seesAction(target.step());
    }
    return (shared.contains(target) && !(replyFiles.contains(file) && reader.isAskedForReturn()))
        || file.agency().map(reader::represents).orElseGet(() -> isOwnStep(target));
  }

  private Disclosure action(JournalEvent event) {
    if (event instanceof ActionsReminded reminder) {
      return ownPart(reminder.actions(), this::seesAction);
    }
    if (event instanceof ProposalEvent adopted) {
      return Disclosure.wholeIf(seesActionPlan(adopted.review()));
    }
    if (event instanceof Recommended recommended) {
      return Disclosure.wholeIf(seesActionPlan(recommended.review()));
    }
    if (event instanceof ActionPlanEvent.RecommendationAnswered answered) {
      return Disclosure.wholeIf(
          seesActionPlan(
              assessment
                  .plan()
                  .recommendation(answered.recommendation())
                  .map(ActionPlan.Recommendation::review)
                  .orElse(ReviewType.OF_CASE)));
    }
    boolean seesPlan = event instanceof ActionAgreed agreed && seesActionPlan(agreed.review());
    return Disclosure.wholeIf(seesPlan || seesAction(((ActionEvent) event).action()));
  }

  private boolean seesActionPlan(String review) {
    return reader.reads(review) || reader.monitorsActions(review);
  }

  private boolean seesAction(String action) {
    String review =
        assessment.plan().action(action).map(ActionStatus::review).orElse(ReviewType.OF_CASE);
    return seesActionPlan(review) || reader.ownsAction(action);
  }

  /** A dispute about the record of a meeting is a deliberation, whoever else sees that record. */
  private Disclosure amendment(JournalEvent event) {
    Disclosure amended =
        ReviewJournalIndex.targetEntry(event).map(disclosed::get).orElse(Disclosure.HIDDEN);
    boolean restricted =
        event instanceof MeetingRecordAnswered answered
            && (!reader.reads(ReviewType.OF_CASE)
                || reader.carried().decisions().contains(answered.sequence()));
    return restricted && amended == Disclosure.WHOLE ? Disclosure.REDACTED : amended;
  }

  private static Disclosure ownPart(Set<String> named, Predicate<String> isOwn) {
    if (named.stream().noneMatch(isOwn)) {
      return Disclosure.HIDDEN;
    }
    return named.stream().allMatch(isOwn) ? Disclosure.WHOLE : Disclosure.REDACTED;
  }

  private static Set<String> agenciesIn(JournalEvent event) {
    if (event instanceof AgenciesNamed named) {
      return named.agencies();
    }
    if (event instanceof AgenciesAsked asked) {
      return asked.agencies();
    }
    if (event instanceof ReturnEvent change) {
      return Set.of(change.agency());
    }
    if (event instanceof AccessEvent.InviteeJoined joined) {
      return Set.of(joined.agency());
    }
    return Set.of(
        event instanceof RepresentativeAdded part
            ? part.agency()
            : ((RepresentativeRemoved) event).agency());
  }

  private JournalEntry redacted(JournalEntry entry) {
    Verdict withoutFlags = new Verdict(entry.effective(), List.of(), Map.of());
    return new JournalEntry(
        entry.subject(), entry.sequence(), entry.metadata(), redacted(entry.event()), withoutFlags);
  }

  private JournalEvent redacted(JournalEvent event) {
    if (event instanceof AgenciesNamed named) {
      return new AgenciesNamed(named.review(), only(named.agencies(), reader::represents));
    }
    if (event instanceof AgenciesAsked asked) {
      // The message is part of the request; the reason for a different deadline is not.
      Map<String, Value> message = new HashMap<>(asked.answers());
      message.keySet().retainAll(AgenciesAsked.REQUEST);
      return new AgenciesAsked(
          asked.review(),
          asked.step(),
          only(asked.agencies(), reader::represents),
          asked.dueOn(),
          asked.again(),
          message);
    }
    if (event instanceof ActionsReminded reminder) {
      return new ActionsReminded(only(reminder.actions(), this::seesAction));
    }
    if (event instanceof ContactEvent.ContactMade) {
      // The view on publication was given to be passed on. The rest of the log is private.
      Map<String, Value> passedOn = new HashMap<>(event.answers());
      passedOn.keySet().retainAll(Set.of(ContactFields.PUBLICATION_VIEW));
      return event.withAnswers(passedOn);
    }
    return event.withAnswers(Map.of());
  }

  private static Set<String> only(Set<String> named, Predicate<String> isOwn) {
    return named.stream().filter(isOwn).collect(Collectors.toUnmodifiableSet());
  }
}
