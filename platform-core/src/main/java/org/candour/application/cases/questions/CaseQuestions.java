package org.candour.application.cases.questions;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.PersonConcerned;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AgencyDisclosure;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.DeferralEntries;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.QuestionAskers;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The questions of a case that one user may see, and what they may do about them.
 *
 * @param all the questions, oldest first
 * @param manages whether the user asks, chases and withdraws questions
 * @param askable the agencies that the user can ask now, each with the return that a reply would
 *     join
 * @param searches the requests to search again that await a reply
 */
public record CaseQuestions(
    CaseView view,
    List<AgencyQuestion> all,
    boolean manages,
    Map<String, ReviewStepKey> askable,
    List<Search> searches) {

  /** Whom a question asks its agency to search for, with the details that the agency is given. */
  public record Search(long question, List<PersonConcerned> people) {}

  /** Reads them for the user of a view, without any further query. */
  public static CaseQuestions of(RequestContext.OpenedCase opened, CaseView view) {
    PersonId person = view.caller().user().person();
    boolean manages =
        view.toDeclare().isEmpty()
            && !view.caller().closed()
            && QuestionAskers.include(person, opened.caseFile(), opened.assessment());
    Map<String, ReviewStepKey> askable = new TreeMap<>();
    if ((manages || ownDeferral(view).isPresent())
        && !AgencyQuestion.hasEnded(opened.assessment())) {
      Predicate<ReviewStepKey> readable =
          AccessEngine.visibility(opened.caseFile(), opened.assessment(), person).readsReturns();
      // The reply joins the last return that the agency has sent, or else the last that it owes.
      AgencyReturn.in(opened.assessment()).stream()
          .filter(asked -> asked.takesQuestions() && !asked.review().isSetAside())
          .filter(asked -> readable.test(keyOf(asked)))
          .sorted(Comparator.comparing(asked -> asked.status().isAnswered()))
          .forEach(asked -> askable.put(asked.agency(), keyOf(asked)));
    }
    List<AgencyQuestion> visible =
        AgencyQuestion.in(Journal.of(view.history()), opened.assessment());
    return new CaseQuestions(
        view,
        visible,
        manages,
        askable,
        new LazyList<>(
            () ->
                visible.stream().flatMap(question -> search(question, opened).stream()).toList()));
  }

  private static Optional<Search> search(
      AgencyQuestion question, RequestContext.OpenedCase opened) {
    Assessment whole = opened.assessment();
    return AgencyReturn.find(
            whole, question.asked().review(), question.asked().step(), question.agency())
        .filter(asked -> question.awaitsReply() && question.asksWhetherHeld(whole))
        .map(asked -> AgencyDisclosure.of(opened.caseFile(), whole, asked))
        .map(given -> new Search(question.id(), PersonConcerned.all(given)));
  }

  /** Returns whom a question asks its agency to search for; none unless it awaits such a reply. */
  public List<PersonConcerned> peopleIn(AgencyQuestion question) {
    return searches.stream()
        .filter(search -> search.question() == question.id())
        .flatMap(search -> search.people().stream())
        .toList();
  }

  /** Returns the agencies that the user can ask to search again. */
  public List<String> searchable() {
    return askable.entrySet().stream()
        .filter(agency -> manages && hasReplied(agency.getKey(), agency.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean hasReplied(String agency, ReviewStepKey returns) {
    return AgencyReturn.find(view.assessment(), returns.review(), returns.step(), agency)
        .filter(asked -> asked.status().isAnswered())
        .isPresent();
  }

  /**
   * Returns the deferral that the user recorded, until the decision is made. It lets them ask
   * agencies for what the decision lacked, whatever their role.
   */
  public static Optional<KnownEntry> ownDeferral(CaseView view) {
    return view.toDeclare().isEmpty() && !view.caller().closed()
        ? DeferralEntries.pendingBy(
            view.caller().user().person(), Journal.of(view.history()), view.assessment())
        : Optional.empty();
  }

  public boolean followsDeferral() {
    return ownDeferral(view).isPresent();
  }

  /** Whether the user is one who asks questions, even if there is no agency to ask. */
  public boolean isAsker() {
    return manages || followsDeferral();
  }

  private static ReviewStepKey keyOf(AgencyReturn asked) {
    return new ReviewStepKey(asked.review().review(), asked.duty().id());
  }

  public Optional<AgencyQuestion> find(long id) {
    return all.stream().filter(question -> question.id() == id).findFirst();
  }

  /** Returns an agency's late question, or else the next that is due, or else the last answered. */
  public Optional<AgencyQuestion> mostUrgent(String agency) {
    return all.stream()
        .filter(question -> question.agency().equals(agency))
        .filter(question -> question.status() != AgencyQuestion.Status.WITHDRAWN)
        .min(AgencyQuestion.MOST_URGENT);
  }

  public boolean canAsk() {
    return !askable.isEmpty();
  }

  public boolean canReply(AgencyQuestion question) {
    return question.awaitsReply() && actsFor(question);
  }

  public boolean canRestrict(AgencyQuestion question) {
    return question.reply().isPresent() && actsFor(question);
  }

  public boolean canChase(AgencyQuestion question) {
    return manages && question.status().isOwed();
  }

  public boolean canChangeDate(AgencyQuestion question) {
    return manages && question.status().isOwed();
  }

  public boolean canWithdraw(AgencyQuestion question) {
    return manages && question.awaitsReply() && view.assessment().closure().isEmpty();
  }

  /** Whether the agency has restricted its reply, whether or not this user may read it. */
  public boolean isRestricted(AgencyQuestion question) {
    return RestrictedContent.on(question, Journal.of(view.history()))
        .filter(restriction -> restriction.questions().contains(question.replyKey()))
        .isPresent();
  }

  private boolean actsFor(AgencyQuestion question) {
    Caller caller = view.caller();
    return !caller.closed()
        && view.erased().isEmpty()
        && (caller.inBusinessUnit()
            || (!caller.scrutineer() && caller.agencies().contains(question.agency())));
  }
}
