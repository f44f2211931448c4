package org.candour.web.meetings;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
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
 * One agenda item, with its quorum as text and as a seat diagram.
 *
 * @param look the quorum style: met, short or silent
 * @param underWay whether the item is undecided at a meeting that has started with attendees
 * @param withheld whether the user may not yet know if it has been decided
 * @param mustDeclare whether the user has yet to declare their interests in the case
 * @param underChair any objections to deciding under the current chair
 * @param concluded the outcome; empty while the item is open
 * @param caveats the reasons why the outcome cannot be treated as final
 * @param rule the quorum rule; empty if the framework sets none
 * @param hasAccess whether the user has access to the whole case and not only this item
 * @param invited the people invited to this item
 * @param mayBeInvited the people who can be invited
 * @param challenges the scrutineer's unanswered challenges in the case
 */
public record AgendaItemPanel(
    String id,
    String caseTitle,
    String caseHref,
    String step,
    String look,
    boolean underWay,
    String headline,
    List<String> sentences,
    List<SeatBox> needs,
    List<SeatBox> seats,
    List<String> notCounted,
    String chair,
    List<ReasonView> underChair,
    String voting,
    String rule,
    String cites,
    boolean withheld,
    boolean mustDeclare,
    String concluded,
    List<String> caveats,
    String decide,
    String report,
    boolean open,
    List<Pick> present,
    List<String> withdrawn,
    boolean hasAccess,
    List<Pick> invited,
    List<Pick> mayBeInvited,
    List<ChallengeView> challenges) {

  static AgendaItemPanel of(
      ItemStanding item, MeetingView view, Caller caller, String address, Instant now) {
    QuorumVerdict quorum = item.quorum();
    Optional<MeetingView.CaseLabel> label = view.label(item);
    String reference = label.map(MeetingView.CaseLabel::reference).orElse("");
    Optional<Constitution> constitution =
        Optional.ofNullable(view.framework().bodies().get(view.status().body()));
    Optional<Rule> rule = constitution.flatMap(Constitution::quorumRule);
    String here = address + Urls.of("items", item.item());
    return new AgendaItemPanel(
        item.item(),
        label.map(MeetingView.CaseLabel::title).orElse(""),
        CaseHeader.url(caller, reference),
        label.map(MeetingView.CaseLabel::stepName).orElse(item.step()),
        isUnderWay(view, item, now) ? look(quorum) : "silent",
        isUnderWay(view, item, now),
        SentenceSplitter.first(quorum.message()),
        SentenceSplitter.rest(quorum.message()),
        SeatBox.needs(item),
        SeatBox.of(item, view),
        quorum.notCounted().stream().map(n -> notCounted(n, view)).toList(),
        item.chair(),
        ReasonView.of(item.underChair().stream().toList()),
        constitution.map(c -> c.voting().displayText()).orElse(""),
        rule.map(r -> r.id().value()).orElse(""),
        rule.map(r -> r.cites().displayText()).orElse(""),
        isWithheld(item),
        view.undeclaredCases(caller.user().person()).contains(reference),
        item.concluded().filter(o -> !isWithheld(item)).map(o -> outcome(o, label)).orElse(""),
        view.unsure().getOrDefault(item.item(), List.of()),
        label.filter(l -> l.options().isEmpty()).isPresent() ? "" : here,
        here + "?basis=report",
        quorum.allows() && item.underChair().filter(AgendaItemPanel::refuses).isEmpty(),
        present(item, view),
        aside(item, view),
        label.map(MeetingView.CaseLabel::opens).orElse(false),
        invited(item, view, true),
        invited(item, view, false),
        label
            .map(l -> ChallengeView.of(l.challenges(), caller, reference, caller.inBusinessUnit()))
            .orElse(List.of()));
  }

  private static boolean isWithheld(ItemStanding item) {
    return item.concluded().equals(Optional.of(MeetingStatus.NOT_SHOWN));
  }

  /** Until then the quorum cannot be judged, so it is not shown as a failure. */
  private static boolean isUnderWay(MeetingView view, ItemStanding item, Instant now) {
    MeetingStatus meeting = view.status();
    return !meeting.cancelled()
        && meeting.attended()
        && !now.isBefore(meeting.startsAt().start())
        && item.concluded().isEmpty();
  }

  private static List<Pick> invited(ItemStanding item, MeetingView view, boolean are) {
    return view.maySit().stream()
        .filter(c -> item.invited().contains(new PersonId(c.person())) == are)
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
    String id = uncountedAttendee.attendee().person().value();
    return view.names().getOrDefault(id, uncountedAttendee.attendee().shownAs())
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

  private static List<String> aside(ItemStanding item, MeetingView view) {
    return view.status().present().stream()
        .map(Attendee::person)
        .distinct()
        .filter(
            person -> item.sitting().present().stream().noneMatch(a -> a.person().equals(person)))
        .map(person -> PersonNames.nameOf(view.names(), person))
        .toList();
  }
}
