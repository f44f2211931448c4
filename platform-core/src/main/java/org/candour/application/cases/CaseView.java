package org.candour.application.cases;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.Officer;
import org.candour.domain.criteria.NhsNumber;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.ReferralWarning;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.EventTime;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.access.UnitOnlyEntries;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.assessment.DelayHistory;
import org.candour.engine.assessment.HiddenStep;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.ReviewChain;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SkippedWork;
import org.candour.engine.challenges.PanelView;
import org.candour.engine.challenges.VisibleChallenge;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.contacts.FamilyView;
import org.candour.engine.family.Family;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.participants.AssignedTask;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.tasks.NoticeBatch;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.UnheldWork;
import org.candour.engine.tasks.VisibleTask;
import org.candour.engine.text.CaseEntryFormatter;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A case as shown to a user.
 *
 * @param caller the viewer, with their roles in the partnership
 * @param framework the framework version that the newest review uses
 * @param frameworks all framework versions
 * @param names the names of the people mentioned in the entries, by person id
 * @param papers the papers of the case's reviews, with who may see each
 * @param family the subject, family and household, with the details that the viewer may see
 * @param tag the version tag, which changes with every entry and is sent back for optimistic
 *     locking
 */
public record CaseView(
    Caller caller,
    String id,
    String reference,
    String title,
    Framework framework,
    FrameworkHistory frameworks,
    Assessment assessment,
    List<JournalEntry> history,
    List<MeetingLink> meetings,
    Map<String, String> names,
    List<PaperStatus> papers,
    Family family,
    Restrictions restrictions,
    Permissions permissions,
    String tag) {
  public CaseView {
    history = Journal.of(history);
    papers = List.copyOf(papers);
  }

  /**
   * What is kept from the viewer.
   *
   * @param unseen the parts omitted because they may not see them yet
   * @param withheld the reasons that answers are redacted from visible entries
   * @param redacted the sequence numbers of those entries
   * @param toDeclare the declarations they must make before any of the case is shown
   * @param limited the reviews that they do not read in full
   * @param planNumbers the numbers that the whole plan has used, of which they may see only some
   */
  public record Restrictions(
      List<HiddenStep> unseen,
      List<Reason> withheld,
      Set<Long> redacted,
      List<CaseAccessRules.Declaration> toDeclare,
      Set<String> limited,
      PlanProposals.UsedNumbers planNumbers) {
    public Restrictions {
      unseen = List.copyOf(unseen);
      withheld = List.copyOf(withheld);
      redacted = Set.copyOf(redacted);
      toDeclare = List.copyOf(toDeclare);
      limited = Set.copyOf(limited);
    }
  }

  /**
   * What the viewer may do.
   *
   * @param assignedTasks the available actions that are assigned to them
   * @param reportOnly those that they can only report once their owners have done them
   * @param authorOnly the sequence numbers of answers that only their authors may correct
   * @param tasks what they and others have to do
   * @param reviewerOf the reviews to which they are appointed
   * @param unheld the work that no one can do; empty outside the business unit
   * @param lead the lead officer; empty until the viewer has made their declarations
   */
  public record Permissions(
      List<AssignedTask> assignedTasks,
      List<AssignedTask> reportOnly,
      Set<Long> authorOnly,
      AccessManagement accessManagement,
      List<VisibleTask> tasks,
      List<VisibleChallenge> challenges,
      List<String> reviewerOf,
      List<UnheldWork> unheld,
      Optional<Officer> lead) {
    /** Creates those of someone who is not a reviewer, and is told of no unheld work. */
    public Permissions(
        List<AssignedTask> assignedTasks,
        List<AssignedTask> reportOnly,
        Set<Long> authorOnly,
        AccessManagement accessManagement,
        List<VisibleTask> tasks,
        List<VisibleChallenge> challenges) {
      this(
          assignedTasks,
          reportOnly,
          authorOnly,
          accessManagement,
          tasks,
          challenges,
          List.of(),
          List.of(),
          Optional.empty());
    }

    public Permissions {
      reviewerOf = LazyList.orCopy(reviewerOf);
      unheld = LazyList.orCopy(unheld);

      tasks = LazyList.orCopy(tasks);
      challenges = LazyList.orCopy(challenges);
      assignedTasks = LazyList.orCopy(assignedTasks);
      reportOnly = LazyList.orCopy(reportOnly);
      authorOnly = Set.copyOf(authorOnly);
    }
  }

  public List<HiddenStep> unseen() {
    return restrictions.unseen();
  }

  public List<Reason> withheld() {
    return restrictions.withheld();
  }

  /** Returns the proposals that the viewer may see, with the numbers that everyone else sees. */
  public PlanProposals proposals() {
    return PlanProposals.in(history, restrictions.planNumbers());
  }

  public Set<Long> redacted() {
    return restrictions.redacted();
  }

  /** Whether the reader has an entry's answers, apart from any restricted words that they quote. */
  public boolean showsAnswers(long sequence) {
    return !redacted().contains(sequence)
        || Journal.of(history).find(sequence).stream()
            .flatMap(known -> known.entry().event().answers().values().stream())
            .anyMatch(answer -> answer.displayText().contains(RestrictedWords.MARKER));
  }

  /** Returns the family's views on publishing a review, each as a paragraph. */
  public List<String> familyViews(String review) {
    return FamilyView.in(Journal.of(history), review).stream().map(FamilyView::paragraph).toList();
  }

  public List<CaseAccessRules.Declaration> toDeclare() {
    return restrictions.toDeclare();
  }

  public Set<String> limited() {
    return restrictions.limited();
  }

  public List<AssignedTask> assignedTasks() {
    return permissions.assignedTasks();
  }

  public List<VisibleTask> tasks() {
    return permissions.tasks();
  }

  /** Returns the ids of the viewer's own notices that are sent together with this step. */
  public List<String> noticesWith(String review, String step) {
    List<Task> own = tasks().stream().filter(VisibleTask::own).map(VisibleTask::task).toList();
    return assessment.review(review).stream()
        .flatMap(
            status ->
                own.stream()
                    .filter(task -> task.step().equals(step))
                    .flatMap(task -> new NoticeBatch(status, own).with(task).stream()))
        .map(Task::step)
        .toList();
  }

  public List<VisibleChallenge> challenges() {
    return permissions.challenges();
  }

  /** Returns the reviews in which the reader can record that the national Panel disagrees. */
  public List<ReviewStatus> openToPanelDisagreement() {
    return caller.inBusinessUnit() && !caller.closed() && !isLimited()
        ? PanelView.recordable(Journal.of(history), frameworks, assessment)
        : List.of();
  }

  public AccessManagement accessManagement() {
    return permissions.accessManagement();
  }

  /** Whether this person reads a review in full, with its returns, packs and deliberations. */
  public boolean reads(String review) {
    return !limited().contains(review);
  }

  /** Whether this person reads a review in full, or a later one that opened with its decision. */
  public boolean readsReturnsOf(String review) {
    ReviewChain chain = ReviewChain.in(Journal.of(history));
    return reads(review)
        || assessment.standingReviews().stream()
            .map(ReviewStatus::review)
            .filter(this::reads)
            .flatMap(chain::decidedIn)
            .anyMatch(review::equals);
  }

  /**
   * Returns the national date of a review, if a late referral has made it earlier than the local
   * one.
   */
  public Optional<NationalDeadline> nationalDeadline(ReviewStatus review) {
    return NationalDeadline.of(review, assessment);
  }

  /** Whether the reader may record, change or end a delay of the review. */
  public boolean canDelay(ReviewStatus review) {
    return caller.inBusinessUnit() && review.canBeDelayed();
  }

  /** Returns the pause in contact with the family, if there is one that the reader may know of. */
  public Optional<ContactPause> contactPause() {
    return ContactPause.in(Journal.of(history).asOf(assessment.knownAt()));
  }

  /** Whether the reader may pause contact with the family, and update parallel proceedings. */
  public boolean canRecordProceedings() {
    return caller.inBusinessUnit()
        && caller.canChangeCases()
        && toDeclare().isEmpty()
        && assessment.matter().isEmpty()
        && assessment.mistake().isEmpty()
        && erased().isEmpty();
  }

  public Optional<Officer> lead() {
    return permissions.lead();
  }

  public boolean canChangeLead() {
    return caller.inBusinessUnit()
        && caller.canChangeCases()
        && toDeclare().isEmpty()
        && assessment.matter().isEmpty()
        && assessment.closure().isEmpty()
        && erased().isEmpty();
  }

  public boolean isDelayReasonErased(ReviewStatus review) {
    return storedDelayReason(review).filter(Value.Erased.class::isInstance).isPresent();
  }

  private Optional<Value> storedDelayReason(ReviewStatus review) {
    return DelayHistory.reason(Journal.of(history()), review, assessment.facts().meanings())
        .map(given -> given.value().open());
  }

  /** Returns the reason for a review's latest delay, unless it is erased or withheld. */
  public Optional<String> delayReason(ReviewStatus review) {
    return storedDelayReason(review).filter(Value.Text.class::isInstance).map(Value::displayText);
  }

  /** Whether this person reads no review in full, and so sees only their own part in the case. */
  public boolean isLimited() {
    return !reads(ReviewType.OF_CASE);
  }

  /**
   * Returns the case without restricted text and unsafe addresses, for anything that quotes or
   * exports it.
   */
  public CaseView withoutRestricted() {
    return without(RestrictedContent.in(history));
  }

  /** Returns the case without the business unit's log, for anything that exports it. */
  public CaseView withoutUnitOnlyEntries() {
    return new CaseView(
        caller,
        id,
        reference,
        title,
        framework,
        frameworks,
        assessment,
        Journal.of(history).part(UnitOnlyEntries.removeFrom(history)),
        meetings,
        names,
        papers,
        family,
        restrictions,
        permissions,
        tag);
  }

  /** Returns the case without some of what is restricted. */
  public CaseView without(RestrictedContent restricted) {
    Set<Long> redacted = new HashSet<>(redacted());
    Journal rest = Journal.of(history).part(restricted.removeFrom(history));
    restricted.redactedSequences().stream()
        .filter(sequence -> rest.find(sequence).isPresent())
        .forEach(redacted::add);
    return new CaseView(
        caller,
        id,
        reference,
        title,
        framework,
        frameworks,
        assessment.plan().isEmpty()
            ? assessment
            : assessment.withPlan(ActionPlan.of(rest.asOf(assessment.knownAt()).known())),
        rest,
        meetings,
        names,
        papers,
        family,
        new Restrictions(
            unseen(), withheld(), redacted, toDeclare(), limited(), restrictions.planNumbers()),
        permissions,
        tag);
  }

  /**
   * Returns the case with people called by other names, such as those that a paper was signed in.
   */
  public CaseView withNames(Map<String, String> other) {
    return new CaseView(
        caller,
        id,
        reference,
        title,
        framework,
        frameworks,
        assessment,
        history,
        meetings,
        other,
        papers,
        family,
        restrictions,
        permissions,
        tag);
  }

  /** Returns the date the case was erased at the end of its retention period, if it was. */
  public Optional<LocalDate> erased() {
    return history.stream()
        .filter(entry -> entry.event() instanceof RetentionEvent.RetentionEnded)
        .findFirst()
        .map(entry -> entry.metadata().happened().day());
  }

  /** Returns whether the offered action is assigned to the viewer. */
  public boolean isTheirs(String review, Offer offer) {
    return assignedTasks().contains(new AssignedTask(review, offer.step(), offer.act()));
  }

  /** Returns whether the viewer can only report the offered action, rather than take it. */
  public boolean isReportOnly(String review, Offer offer) {
    return permissions.reportOnly().contains(new AssignedTask(review, offer.step(), offer.act()));
  }

  /**
   * Names the owner of a duty that the viewer can only report. Empty if they can do it themselves.
   */
  public String onlyDoneBy(String review, Step duty) {
    return permissions.reportOnly().contains(new AssignedTask(review, duty.id(), Offer.Act.DO))
        ? duty.owner().displayText()
        : "";
  }

  /** Whether the offer is to book a meeting, and the viewer can do so now. */
  public boolean canBookMeeting(String review, Offer offer) {
    return offer.act() == Offer.Act.PLAN_MEETING
        && offer.open()
        && isTheirs(review, offer)
        && !caller.closed();
  }

  public SkippedWork skippedWork(ReviewStatus review) {
    return new SkippedWork(review, Journal.of(history), assessment.facts().meanings());
  }

  /** Returns a formatter for the case's entries that shows people by name. */
  public CaseEntryFormatter formatter() {
    return new CaseEntryFormatter(
        framework, assessment, frameworks, history, person -> PersonNames.nameOf(names, person));
  }

  /**
   * A user's permissions to manage access to the case.
   *
   * @param canManage whether they decide access requests, may declare conflicts of interest for
   *     others or name an agency's representatives
   * @param waiting the number of pending access requests; 0 if they do not decide them
   */
  public record AccessManagement(boolean canManage, int waiting) {}

  /**
   * A meeting that has this case on its agenda.
   *
   * @param closed the reason the meeting day is not a working day; empty if it is one
   * @param concluded whether the item has an outcome, so that deciding again needs a new item
   * @param booking the sequence of the entry that listed the item, or last moved its meeting
   */
  public record MeetingLink(
      String body,
      String bodyName,
      String meeting,
      String item,
      String review,
      String step,
      EventTime startsAt,
      Optional<String> closed,
      boolean concluded,
      long booking) {
    /** Sorts last the meeting that a step's date and tasks follow, which need not be the latest. */
    public static final Comparator<MeetingLink> BY_BOOKING =
        Comparator.comparingLong(MeetingLink::booking);
  }

  /** Returns the meeting last booked for a step. One that has yet to take it comes first. */
  public Optional<MeetingLink> meetingFor(String review, String step) {
    return meetings().stream()
        .filter(meeting -> meeting.review().equals(review) && meeting.step().equals(step))
        .max(
            Comparator.comparing((MeetingLink meeting) -> !meeting.concluded())
                .thenComparing(MeetingLink.BY_BOOKING));
  }

  /** Whether the reader may close the case, or reopen it. */
  public boolean canSetAside() {
    return caller.inBusinessUnit();
  }

  /** Whether the reader may withdraw the entry that closed the case. */
  public boolean canReopen() {
    return canSetAside()
        && erased().isEmpty()
        && assessment.closure().filter(CaseClosure::takenOn).isEmpty();
  }

  /** Whether the reader may close the case now. */
  public boolean canSetAsideNow() {
    return canSetAside() && assessment.closure().isEmpty();
  }

  /**
   * Whether the reader has the right to correct an entry. Its author and the business unit have,
   * except that a scrutineer's note and an answer to a decision can be corrected only by their
   * author.
   */
  public boolean canCorrect(JournalEntry entry) {
    if (erased().isPresent()) {
      return false;
    }
    boolean own = entry.metadata().by().person().equals(caller.user().person());
    if (entry.event() instanceof ScrutinyEvent.ScrutinyNoted) {
      return own && caller.scrutineer();
    }
    return own || (caller.inBusinessUnit() && !permissions.authorOnly().contains(entry.sequence()));
  }

  /** Whether the reader may confirm or dispute the record of a meeting. */
  public boolean canRespondTo(Sitting sitting) {
    return caller.inBusinessUnit() || attended(sitting);
  }

  /**
   * Whether the reader is asked to check an entry: they were at its meeting, or can give the
   * confirmation that it awaits.
   */
  public boolean isAskedToConfirm(JournalEntry entry) {
    return entry
        .event()
        .basedOnSitting()
        .filter(
            sitting -> attended(sitting) || (caller.inBusinessUnit() && awaitsConfirmation(entry)))
        .isPresent();
  }

  /** Whether an entry takes effect only once the record of its meeting is confirmed. */
  public boolean awaitsConfirmation(JournalEntry entry) {
    return Journal.of(history)
        .find(entry.sequence())
        .filter(KnownEntry::awaitsConfirmation)
        .isPresent();
  }

  private boolean attended(Sitting sitting) {
    return sitting.present().stream()
        .anyMatch(attendee -> attendee.person().equals(caller.user().person()));
  }

  /**
   * Names the agency that referred or, if it is not listed, the organisation as far as the reader
   * may see it.
   */
  public String referrerName(ReviewStatus review) {
    if (!review.agency().isEmpty()) {
      return framework().register().agencyName(review.agency());
    }
    Optional<ReviewStatus> decidedIn =
        ReviewChain.in(Journal.of(history))
            .decided(review.review())
            .flatMap(link -> assessment().review(link.from()));
    if (decidedIn.isPresent()) {
      return referrerName(decidedIn.get());
    }
    return referrals().filedUnder(review.review()).stream()
        .map(referral -> referral.acceptance().orElse(referral))
        .filter(CaseReferral::openedReview)
        .findFirst()
        .map(CaseReferral::from)
        .orElse(Referrer.UNLISTED);
  }

  /** Returns the case's referrals, as far as the reader may see them. */
  public CaseReferrals referrals() {
    return new CaseReferrals(Journal.of(history), frameworks.versions());
  }

  /** Returns the subjects as a chronology names them. */
  public SeenSubjects seenSubjects() {
    return SeenSubjects.of(family, history());
  }

  /**
   * Returns the warnings that a review's referral was given, if the caller can read it, and any
   * about an NHS number.
   */
  public List<String> referralWarnings(ReviewStatus review) {
    List<String> advice =
        review.type().referral().warnings().stream().map(ReferralWarning::advice).toList();
    Stream<String> given =
        history().stream()
            .filter(
                entry ->
                    entry.event() instanceof ReviewEvent.ReviewOpened opened
                        && opened.review().equals(review.review()))
            .flatMap(entry -> entry.verdict().marks().stream())
            .map(EntryFlag::says)
            .filter(advice::contains);
    return Stream.concat(given, NhsNumber.warnings(assessment.facts()).stream()).toList();
  }
}
