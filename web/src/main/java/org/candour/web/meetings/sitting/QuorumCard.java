package org.candour.web.meetings.sitting;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.AttendanceEvent;
import org.candour.domain.quorum.QuorumRequirement;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.quorum.UncountedAttendee;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.AnswerLine;

/**
 * The card that says whether the open item can be decided.
 *
 * @param look the style: met, short or plain
 * @param needs each requirement, with who meets it
 * @param notes why the chair cannot take the item, and who is present but not counted
 * @param saved when the attendance was last saved; empty if it has not been
 * @param rules the policy's rules on the chair and the quorum, in words
 */
public record QuorumCard(
    String look,
    String heading,
    String summary,
    List<AnswerLine> needs,
    List<String> notes,
    String saved,
    List<String> rules,
    List<ReasonView> sources) {
  private static final String WHEN_TAKEN = "The minutes give the quorum when the item was taken.";

  /** The quorum is judged, and shown as a failure, only once the meeting is under way. */
  static QuorumCard of(MeetingScreen screen) {
    MeetingView view = screen.view();
    ItemSitting sitting = screen.sitting();
    QuorumVerdict verdict = sitting.quorum();
    String forItem =
        screen
            .open()
            .filter(AgendaEntry::isListed)
            .map(entry -> " for item " + entry.number())
            .orElse("");
    boolean taken = screen.open().filter(entry -> !entry.status().isEmpty()).isPresent();
    boolean judged = view.status().attended() && view.hasBegun(screen.now());
    List<String> rules = Stream.of(sitting.chairRule()).filter(rule -> !rule.isEmpty()).toList();
    String look = "plain";
    String heading = "Quorum";
    String summary = "The quorum is checked once the meeting has started and attendance is saved.";
    if (judged && !verdict.allows()) {
      look = taken ? "plain" : "short";
      heading = (taken ? "Not quorate now" : "Not quorate") + forItem;
      summary = taken ? WHEN_TAKEN : remedy(verdict);
    } else if (judged && verdict.state() == QuorumVerdict.State.QUORATE) {
      look = "met";
      heading = (taken ? "Quorate now" : "Quorate") + forItem;
      summary =
          taken
              ? WHEN_TAKEN
              : Sentence.capitalise(verdict.message().replaceFirst("^Quorate[:.] ?", ""));
    } else if (verdict.state() == QuorumVerdict.State.NOT_SET || verdict.needs().isEmpty()) {
      heading = "Chair";
      summary = sitting.chairRule();
      rules = List.of();
    }
    return new QuorumCard(
        look,
        heading,
        summary,
        verdict.state() == QuorumVerdict.State.NOT_SET
            ? List.of()
            : verdict.needs().stream()
                .map(
                    need ->
                        new AnswerLine(
                            Sentence.capitalise(need.label()), metBy(need, screen, judged)))
                .toList(),
        judged && !taken ? notes(screen) : List.of(),
        saved(view, screen.now()),
        rules,
        Stream.ofNullable(view.framework().bodies().get(view.status().body()))
            .flatMap(constitution -> constitution.quorumRule().stream())
            .map(ReasonView::of)
            .toList());
  }

  /** Whether there is neither a quorum to report on nor anything to say about the chair. */
  public boolean isEmpty() {
    return summary.isEmpty() && needs.isEmpty() && notes.isEmpty() && rules.isEmpty();
  }

  private static String remedy(QuorumVerdict verdict) {
    List<String> missing = verdict.missing();
    return missing.isEmpty()
        ? "No members are recorded as present."
        : "Add " + Sentence.and(missing) + ", or rebook.";
  }

  private static String metBy(QuorumRequirement need, MeetingScreen screen, boolean judged) {
    if (!judged) {
      return need.needed() + " needed";
    }
    if (need.needed() > 1) {
      return need.presentCount() + " of " + need.needed() + " present";
    }
    MeetingView view = screen.view();
    String names =
        screen.sitting().present().stream()
            .filter(attendee -> attendee.as().seated() && need.metBy().contains(attendee.shownAs()))
            .map(Attendee::person)
            .distinct()
            .map(
                person ->
                    PersonNames.nameOf(view.names(), person)
                        + (view.status().chair().equals(Optional.of(person)) ? " (chair)" : ""))
            .collect(Collectors.joining(", "));
    if (!need.met()) {
      return "Not present";
    }
    return names.isEmpty() ? "Present" : names;
  }

  private static List<String> notes(MeetingScreen screen) {
    List<String> notes = new ArrayList<>();
    MeetingView view = screen.view();
    screen
        .sitting()
        .underChair()
        .map(reason -> reason.message().replace(view.status().bodyName() + ": ", ""))
        .ifPresent(notes::add);
    for (UncountedAttendee uncounted : screen.sitting().quorum().notCounted()) {
      Attendee attendee = uncounted.attendee();
      if (attendee.as().seated()
          && screen.sitting().quorum().state() != QuorumVerdict.State.NOT_SET) {
        notes.add(
            PersonNames.nameOf(view.names(), attendee.person(), attendee.shownAs())
                + " "
                + uncounted.why()
                + ".");
      }
    }
    return notes;
  }

  private static String saved(MeetingView view, Instant now) {
    return view.history().stream()
        .filter(entry -> entry.event() instanceof AttendanceEvent)
        .map(entry -> entry.metadata().recorded())
        .max(Comparator.naturalOrder())
        .map(
            at ->
                LondonTime.dayOf(at).equals(LondonTime.dayOf(now))
                    ? "at " + LondonTime.formatTime(at)
                    : "on " + LondonTime.format(at))
        .orElse("");
  }
}
