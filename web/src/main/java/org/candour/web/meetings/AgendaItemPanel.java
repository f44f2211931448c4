package org.candour.web.meetings;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.Challenge;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.Attendee;
import org.candour.domain.framework.Constitution;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.quorum.UncountedAttendee;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Question.Pick;

/**
 * One case on a meeting's agenda.
 *
 * @param chair the framework's rule on who chairs it
 * @param underChair any objections to deciding under the current chair
 * @param challenges the scrutineer's unanswered challenges in the case
 */
public record AgendaItemPanel(
    String id,
    String step,
    CaseLink inCase,
    Quorum quorum,
    String chair,
    List<ReasonView> underChair,
    Decision decision,
    Participants people,
    List<ChallengeView> challenges) {

  /**
   * The item's case.
   *
   * @param hasAccess whether the user has access to the whole case and not only this item
   * @param mustDeclare whether the user has yet to declare their interests in it
   */
  public record CaseLink(String title, String href, boolean hasAccess, boolean mustDeclare) {}

  /**
   * The quorum, as text and as a seat diagram.
   *
   * @param look the style: met, short or silent
   * @param underWay whether the item is undecided at a meeting that has started with attendees
   * @param rule the quorum rule; empty if the framework sets none
   */
  public record Quorum(
      String look,
      boolean underWay,
      String headline,
      List<String> sentences,
      List<SeatBox> needs,
      List<SeatBox> seats,
      List<String> notCounted,
      String rule,
      String cites) {}

  /**
   * The state of the decision.
   *
   * @param withheld whether the user may not yet know if it has been made
   * @param outcome empty while the item is open
   * @param caveats the reasons why the outcome cannot be treated as final
   * @param href where it is recorded; empty if the step has no options
   * @param possible whether the quorum and the chair allow it
   */
  public record Decision(
      boolean withheld, String outcome, List<String> caveats, String href, boolean possible) {}

  /** Who takes part in the item, who withdrew from it, and its guests. */
  public record Participants(
      List<Pick> present, List<String> withdrawn, List<Pick> invited, List<Pick> mayBeInvited) {}

  static AgendaItemPanel of(ItemStanding item, MeetingView view, Instant now) {
    Caller caller = view.caller();
    Optional<MeetingView.CaseLabel> label = view.label(item);
    String reference = label.map(MeetingView.CaseLabel::reference).orElse("");
    CaseLink inCase =
        new CaseLink(
            label.map(MeetingView.CaseLabel::title).orElse(""),
            CaseHeader.url(caller, reference),
            label.map(MeetingView.CaseLabel::opens).orElse(false),
            view.undeclaredCases(caller.user().person()).contains(reference));
    List<Challenge> challenges = label.map(MeetingView.CaseLabel::challenges).orElse(List.of());
    return new AgendaItemPanel(
        item.item(),
        label.map(MeetingView.CaseLabel::stepName).orElse(item.step()),
        inCase,
        quorum(item, view, now),
        item.chair(),
        ReasonView.of(item.underChair().stream().toList()),
        decision(item, view),
        new Participants(
            present(item, view),
            withdrawn(item, view),
            invited(item, view, true),
            invited(item, view, false)),
        ChallengeView.of(challenges, caller, reference, caller.canManageCases()));
  }

  private static Quorum quorum(ItemStanding item, MeetingView view, Instant now) {
    QuorumVerdict verdict = item.quorum();
    boolean underWay = isUnderWay(view, item, now);
    Optional<Rule> quorumRule =
        Optional.ofNullable(view.framework().bodies().get(view.status().body()))
            .flatMap(Constitution::quorumRule);
    return new Quorum(
        underWay ? look(verdict) : "silent",
        underWay,
        SentenceSplitter.first(verdict.message()),
        SentenceSplitter.rest(verdict.message()),
        SeatBox.needs(item),
        SeatBox.of(item, view),
        verdict.notCounted().stream().map(attendee -> notCounted(attendee, view)).toList(),
        quorumRule.map(rule -> rule.id().value()).orElse(""),
        quorumRule.map(rule -> rule.cites().displayText()).orElse(""));
  }

  private static Decision decision(ItemStanding item, MeetingView view) {
    Optional<MeetingView.CaseLabel> label = view.label(item);
    boolean withheld = item.concluded().equals(Optional.of(MeetingStatus.NOT_SHOWN));
    boolean noOptions = label.isPresent() && label.get().options().isEmpty();
    return new Decision(
        withheld,
        withheld ? "" : item.concluded().map(option -> outcome(option, label)).orElse(""),
        view.caseItems().outcomeWarnings().getOrDefault(item.item(), List.of()),
        noOptions ? "" : MeetingPage.address(view) + Urls.of("items", item.item()),
        item.quorum().allows() && item.underChair().filter(AgendaItemPanel::refuses).isEmpty());
  }

  /** Until then the quorum cannot be judged, so it is not shown as a failure. */
  private static boolean isUnderWay(MeetingView view, ItemStanding item, Instant now) {
    MeetingStatus meeting = view.status();
    return !meeting.cancelled()
        && meeting.attended()
        && view.hasBegun(now)
        && item.concluded().isEmpty();
  }

  private static List<Pick> invited(ItemStanding item, MeetingView view, boolean isInvited) {
    return view.maySit().stream()
        .filter(c -> item.invited().contains(new PersonId(c.person())) == isInvited)
        .map(c -> new Pick(c.person(), c.name(), false))
        .toList();
  }

  private static boolean refuses(Reason reason) {
    return reason.rule().map(r -> r.level() == Enforcement.REFUSE).orElse(true);
  }

  private static String look(QuorumVerdict quorum) {
    return switch (quorum.state()) {
      case QUORATE -> "met";
      case NOT_QUORATE -> "short";
      case NOT_SET -> "silent";
    };
  }

  private static String notCounted(UncountedAttendee uncountedAttendee, MeetingView view) {
    Attendee attendee = uncountedAttendee.attendee();
    return PersonNames.nameOf(view.names(), attendee.person(), attendee.shownAs())
        + " "
        + uncountedAttendee.why()
        + ".";
  }

  /** Returns the outcome as display text, never as a framework id. */
  private static String outcome(String option, Optional<MeetingView.CaseLabel> label) {

    return label.stream()
        .flatMap(l -> l.options().stream())
        .filter(o -> o.id().equals(option))
        .map(o -> o.label())
        .findFirst()
        .orElse(
            option.equals("disagreement")
                ? "Not agreed, and escalated"
                : "See the case for the outcome");
  }

  private static List<Pick> present(ItemStanding item, MeetingView view) {
    return view.status().present().stream()
        .map(Attendee::person)
        .distinct()
        .filter(
            person -> item.sitting().present().stream().anyMatch(a -> a.person().equals(person)))
        .map(person -> new Pick(person.value(), PersonNames.nameOf(view.names(), person), false))
        .toList();
  }

  private static List<String> withdrawn(ItemStanding item, MeetingView view) {
    return view.status().present().stream()
        .map(Attendee::person)
        .distinct()
        .filter(
            person -> item.sitting().present().stream().noneMatch(a -> a.person().equals(person)))
        .map(person -> PersonNames.nameOf(view.names(), person))
        .toList();
  }
}
