package org.candour.application.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.Caller;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.HiddenStep;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.Offer;
import org.candour.engine.family.Family;
import org.candour.engine.participants.AssignedTask;
import org.candour.engine.text.CaseEntryFormatter;
import org.candour.engine.validation.Journal;

/**
 * A case as shown to a user.
 *
 * @param caller the viewer, with their roles in the partnership
 * @param framework the framework version that the newest review uses
 * @param frameworks all framework versions
 * @param names the names of the people mentioned in the entries, by person id
 * @param unseen the parts omitted because the viewer may not see them yet
 * @param withheld the reasons that answers are redacted from visible entries
 * @param partly the sequence numbers of the redacted entries
 * @param answered the sequence numbers of answers that only their authors may correct
 * @param theirs the available actions that are assigned to the viewer
 * @param reportOnly those of them that the viewer can only report once their owners have done them
 * @param papers the papers of the case's reviews, with who may see each
 * @param toDeclare the declarations the viewer must make before any of the case is shown
 * @param limited the reviews that this person does not read in full
 * @param family the subject, family and household, with the details that the viewer may see
 * @param accessManagement the viewer's permissions to manage access to the case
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
    List<HiddenStep> unseen,
    List<Reason> withheld,
    Set<Long> partly,
    Set<Long> answered,
    List<AssignedTask> theirs,
    List<AssignedTask> reportOnly,
    List<PaperStatus> papers,
    List<CaseAccessRules.Declaration> toDeclare,
    Set<String> limited,
    Family family,
    AccessManagement accessManagement,
    String tag) {
  public CaseView {
    limited = Set.copyOf(limited);
    history = Journal.of(history);
    unseen = List.copyOf(unseen);
    withheld = List.copyOf(withheld);
    partly = Set.copyOf(partly);
    answered = Set.copyOf(answered);
    theirs = LazyList.orCopy(theirs);
    reportOnly = LazyList.orCopy(reportOnly);
    papers = List.copyOf(papers);
    toDeclare = List.copyOf(toDeclare);
  }

  /** Creates a view for a user who may record every task. */
  public CaseView(
      Caller caller,
      String id,
      String reference,
      String title,
      Framework framework,
      Assessment assessment,
      List<JournalEntry> history,
      List<MeetingLink> meetings,
      Map<String, String> names,
      List<HiddenStep> unseen,
      List<Reason> withheld,
      Set<Long> partly,
      Set<Long> answered,
      List<PaperStatus> papers,
      List<CaseAccessRules.Declaration> toDeclare,
      AccessManagement keeping,
      String tag) {
    this(
        caller,
        id,
        reference,
        title,
        framework,
        new FrameworkHistory(List.of(framework)),
        assessment,
        history,
        meetings,
        names,
        unseen,
        withheld,
        partly,
        answered,
        List.copyOf(AssignedTask.all(assessment)),
        List.of(),
        papers,
        toDeclare,
        Set.of(),
        Family.of(history, assessment.knownAt()).withFacts(assessment.facts(), framework),
        keeping,
        tag);
  }

  /** Whether this person reads a review in full, with its returns, packs and deliberations. */
  public boolean reads(String review) {
    return !limited.contains(review);
  }

  /** Whether this person reads no review in full, and so sees only their own part in the case. */
  public boolean isLimited() {
    return !reads(ReviewType.OF_CASE);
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
    return theirs.contains(new AssignedTask(review, offer.step(), offer.act()));
  }

  /** Returns whether the viewer can only report the offered action, rather than take it. */
  public boolean isReportOnly(String review, Offer offer) {
    return reportOnly.contains(new AssignedTask(review, offer.step(), offer.act()));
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
   */
  public record MeetingLink(
      String body,
      String bodyName,
      String meeting,
      String item,
      String review,
      String step,
      org.candour.domain.time.EventTime startsAt,
      Optional<String> closed,
      boolean concluded) {}

  /** Whether the reader may close the case as opened by mistake, or reopen it. */
  public boolean canSetAside() {
    return caller.inBusinessUnit();
  }
}
