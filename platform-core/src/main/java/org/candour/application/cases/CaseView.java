package org.candour.application.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.request.Caller;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.HiddenStep;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.Offer;
import org.candour.engine.participants.AssignedTask;
import org.candour.engine.text.CaseEntryFormatter;

/**
 * A case as somebody sees it.
 *
 * @param caller who sees it, with where they stand in the partnership
 * @param framework the version that the newest review goes by
 * @param frameworks every version
 * @param names the names of the people whom the entries name, by person id
 * @param unseen what is left out of it, since this person may not see it yet
 * @param withheld why answers are taken out of entries that are shown
 * @param partly the places of those entries
 * @param answered the places of answers that only those correct who gave them
 * @param theirs what of that which the case offers is for this person to do
 * @param papers the papers of its reviews, with who may see each
 * @param toDeclare what this person has to declare before anything of the case is shown
 * @param limited the reviews that this person does not read in full
 * @param keeping what this person may say about who opens the case
 * @param tag changes with every entry: an act that rests on this view sends it back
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
    List<PaperStatus> papers,
    List<CaseAccessRules.Declaration> toDeclare,
    Set<String> limited,
    AccessManagement keeping,
    String tag) {
  public CaseView {
    limited = Set.copyOf(limited);
    history = List.copyOf(history);
    unseen = List.copyOf(unseen);
    withheld = List.copyOf(withheld);
    partly = Set.copyOf(partly);
    answered = Set.copyOf(answered);
    theirs = LazyList.orCopy(theirs);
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
        papers,
        toDeclare,
        Set.of(),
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
        .filter(entry -> entry.what() instanceof RetentionEvent.RetentionEnded)
        .findFirst()
        .map(entry -> entry.stamp().happened().day());
  }

  /** Returns whether the offered action is assigned to the viewer. */
  public boolean isTheirs(String review, Offer offer) {
    return theirs.contains(new AssignedTask(review, offer.step(), offer.act()));
  }

  /** Returns a formatter for the case's entries that shows people by name. */
  public CaseEntryFormatter words() {
    return new CaseEntryFormatter(
        framework,
        assessment,
        frameworks,
        history,
        person -> names.getOrDefault(person.value(), person.value()));
  }

  /**
   * A user's permissions to manage access to the case.
   *
   * @param keeps whether they decide access requests, may declare conflicts of interest for others
   *     or name an agency's representatives
   * @param waiting the number of pending access requests; 0 if they do not decide them
   */
  public record AccessManagement(boolean keeps, int waiting) {}

  /**
   * A meeting that has this case on its agenda.
   *
   * @param closed the reason the meeting day is not a working day; empty if it is one
   */
  public record MeetingLink(
      String body,
      String bodyName,
      String meeting,
      String item,
      String review,
      String step,
      org.candour.domain.time.EventTime startsAt,
      Optional<String> closed) {}
}
