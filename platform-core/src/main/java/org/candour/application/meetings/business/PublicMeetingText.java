package org.candour.application.meetings.business;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.domain.body.Body;
import org.candour.domain.body.Seat;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.BusinessItem;
import org.candour.engine.meetings.BusinessSitting;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MinutesStatus;
import org.candour.engine.meetings.MinutesStatus.Submission;
import org.candour.engine.meetings.QuorumRecord;

/**
 * Writes what the public reads of a meeting, one paragraph to a line. It names no member and no
 * questioner, and leaves out the notes on outcomes, which are written for members.
 *
 * @param published the body's journal as it was when the meeting was published
 * @param items the items that were public then and still are
 */
record PublicMeetingText(
    BodyFile published, MeetingStatus meeting, List<BusinessItem> items, AgendaOrder order) {

  String write(List<BusinessAgenda.Question> questions, long exempt) {
    List<String> lines = new ArrayList<>();
    lines.add(introduction(meeting));
    lines.add(ReleaseRow.HEADING + "Agenda");
    for (BusinessItem listed : items) {
      lines.add(number(listed) + ". " + listed.details().title());
      lines.add(listed.details().summary());
    }
    if (exempt > 0) {
      lines.add("The public are excluded for " + Plural.count(exempt, "exempt item") + ".");
    } else if (items.isEmpty()) {
      lines.add("The agenda has not been set yet.");
    }
    if (!questions.isEmpty()) {
      lines.add(ReleaseRow.HEADING + "Questions from the public");
    }
    for (BusinessAgenda.Question question : questions) {
      lines.add("Question: " + question.text());
      lines.add(question.response().isEmpty() ? "" : "Response: " + question.response());
    }
    MinutesStatus.in(meeting.meeting(), published.journal()).confirmed().stream()
        .reduce((earlier, later) -> later)
        .ifPresent(confirmed -> lines.addAll(minutes(confirmed)));
    return lines.stream().filter(line -> !line.isBlank()).collect(Collectors.joining("\n"));
  }

  private String number(BusinessItem item) {
    return order.numberOf(item.id()).orElseThrow();
  }

  static String introduction(MeetingStatus meeting) {
    if (meeting.cancelled()) {
      return "This meeting has been cancelled.";
    }
    return "A meeting in public on "
        + meeting.startsAt().displayText()
        + (meeting.attended()
            ? "."
            : ". Questions from the public must reach the partnership before it starts.");
  }

  private List<String> minutes(Submission confirmed) {
    BodyFile sent = PublicMeetings.upTo(published, confirmed.sequence());
    BusinessAgenda agenda = BusinessAgenda.of(sent);
    Body body = BusinessSitting.rules(sent, meeting).body();
    List<String> lines = new ArrayList<>(List.of(ReleaseRow.HEADING + "Minutes"));
    lines.add(
        Stream.concat(meeting.present().stream(), meeting.left().stream())
            .flatMap(attendee -> attendee.seat().stream())
            .distinct()
            .map(seat -> seatName(body, seat))
            .collect(Collectors.joining("; ", "Members present: ", ".")));
    lines.add(new QuorumRecord(sent, meeting).general());
    for (BusinessItem listed : items) {
      // Minutes that were confirmed while an item was exempt were not written for the public.
      Optional<BusinessItem> minuted =
          agenda
              .item(meeting.meeting(), listed.id())
              .filter(item -> item.details().inPublic())
              .filter(item -> item.isTouched() || confirmed.texts().containsKey(item.id()));
      if (minuted.isPresent()) {
        lines.add(ReleaseRow.HEADING + "Item " + number(listed) + ": " + listed.details().title());
        lines.add(
            Optional.ofNullable(confirmed.texts().get(listed.id()))
                .map(Value::displayText)
                .orElse(""));
        lines.addAll(record(new ItemRecord(sent, meeting, minuted.get()), body));
      }
    }
    return lines;
  }

  private static List<String> record(ItemRecord record, Body body) {
    List<String> lines = new ArrayList<>();
    for (BusinessView.Motion motion : record.motions()) {
      if (motion.effective()) {
        lines.add("Motion " + Sentence.uncapitalise(motion.result()) + ": " + motion.wording());
        lines.addAll(BusinessPassages.votes(motion.votes(), vote -> seatName(body, vote.seat())));
        lines.addAll(motion.caveats());
      }
    }
    record.outcome().ifPresent(outcome -> lines.add(outcome.text()));
    return lines.isEmpty() ? List.of("No outcome was recorded.") : lines;
  }

  private static String seatName(Body body, String seat) {
    return body.seat(seat).map(Seat::name).orElse(seat);
  }
}
