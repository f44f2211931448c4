package org.candour.web.meetings.sitting;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.packs.PackStatus;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.challenges.ChallengeCard;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.meetings.packs.PackPage;

/**
 * The open item of a meeting, when it is a case.
 *
 * @param caseUrl empty if the user is only invited to the item
 * @param papersUrl where its papers start in the pack; empty if the user has none to read
 * @param withheld whether the user may not yet know if it has been decided
 * @param outcome empty while the item is open
 * @param caveats the reasons why the outcome cannot be treated as final
 * @param forDecision whether the meeting has an outcome to choose
 * @param addActionUrl where an action that it agrees is added; empty if the user cannot add one
 * @param canTakeOff whether the user may defer it or take it off the agenda
 * @param conflictUrl where the user declares a conflict of interest; empty once it is too late
 * @param challenges the scrutineer's challenges in the review, with their answers
 * @param canManage whether the user may record interests in it and invite guests to it
 */
public record CaseItemPanel(
    String step,
    ReviewStepKey decision,
    String caseUrl,
    String papersUrl,
    boolean mustDeclare,
    boolean withheld,
    String outcome,
    List<String> caveats,
    boolean forDecision,
    String addActionUrl,
    boolean canTakeOff,
    String conflictUrl,
    ChallengeList challenges,
    boolean canManage,
    List<Option> invited,
    List<Option> mayBeInvited) {

  static CaseItemPanel of(MeetingView view, ItemStanding item, PackStatus pack) {
    Caller caller = view.caller();
    MeetingView.CaseLabel label = view.label(item).orElseThrow();
    String caseUrl = CaseHeader.url(caller, label.reference());
    return new CaseItemPanel(
        label.stepName(),
        new ReviewStepKey(item.review(), item.step()),
        label.opens() ? caseUrl : "",
        Optional.ofNullable(pack.firstWith().get(item.caseId()))
            .filter(number -> label.opens() && view.canSeePapers())
            .map(
                number ->
                    MeetingPage.address(view)
                        + "/packs/"
                        + number
                        + "#"
                        + PackPage.anchor(label.reference()))
            .orElse(""),
        label.undeclared().contains(caller.user().person()),
        isWithheld(item),
        outcome(view, item),
        view.caseItems().outcomeWarnings().getOrDefault(item.item(), List.of()),
        label.isForDecision(),
        label.opens() && caller.canManageCases() && !view.status().cancelled()
            ? caseUrl + "/actions/add"
            : "",
        view.canTakeOff(item),
        label.opens()
                && item.concluded().isEmpty()
                && view.ownResponse().isPresent()
                && !caller.closed()
                && !view.status().cancelled()
            ? caseUrl + "/conflict"
            : "",
        ChallengeList.of(label.challenges(), caller, label.reference(), view.names())
            .where(challenge -> challenge.concerns(item.review())),
        view.canRecordAttendance()
            && label.opens()
            && item.concluded().isEmpty()
            && !view.status().cancelled(),
        guests(view, item, true),
        guests(view, item, false));
  }

  /**
   * Returns the challenges whose answer was to make this decision again, until it has been made.
   */
  public List<ChallengeCard> reasonsToDecideAgain() {
    return challenges
        .where(
            challenge ->
                outcome.isEmpty()
                    && challenge.isDecidedAgain()
                    && challenge.decision().equals(Optional.of(decision)))
        .cards();
  }

  /** Returns where an item is put on another meeting's agenda. */
  static String bookingUrl(MeetingView view, ItemStanding item) {
    String caseUrl = CaseHeader.url(view.caller(), view.label(item).orElseThrow().reference());
    return CaseHeader.stepsUrl(caseUrl, item.review()) + Urls.of(item.step(), "plan-meeting");
  }

  static boolean isWithheld(ItemStanding item) {
    return item.concluded().equals(Optional.of(MeetingStatus.NOT_SHOWN));
  }

  /**
   * Returns the outcome as display text, never as a framework id; empty if there is none to show.
   */
  static String outcome(MeetingView view, ItemStanding item) {
    if (item.concluded().isEmpty() || isWithheld(item)) {
      return "";
    }
    if (item.isDeferred()) {
      return "Deferred to another meeting";
    }
    String chosen = item.concluded().get();
    return view.label(item).stream()
        .flatMap(label -> label.options().stream())
        .filter(option -> option.id().equals(chosen))
        .map(DecisionOption::label)
        .findFirst()
        .orElse(
            chosen.equals("disagreement")
                ? "Not agreed, and escalated"
                : "See the case for the outcome");
  }

  private static List<Option> guests(MeetingView view, ItemStanding item, boolean invited) {
    return view.maySit().stream()
        .filter(candidate -> item.invited().contains(new PersonId(candidate.person())) == invited)
        .map(candidate -> new Option(candidate.person(), candidate.name()))
        .toList();
  }
}
