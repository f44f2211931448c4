package org.candour.application.meetings.minutes;

import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.minutes.MinutesGenerator.Part;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.engine.meetings.MeetingStatus;

/** The parts of minutes from {@link MinutesLayout#NUMBERED} on, in the order of the agenda. */
record NumberedParts(MinutesGenerator of) {

  List<Part> all() {
    BusinessView business = of.business();
    List<MinutedCase> cases = new MinutesItemGenerator(of).all();
    AgendaOrder order = AgendaOrder.of(BusinessAgenda.of(of.bodyFile()), of.meeting());
    QuorumAndInterests standing = QuorumAndInterests.of(of, order, business, cases);

    ItemAttendance byItem = ItemAttendance.of(of, order, business, cases);
    List<Part> parts = new ArrayList<>();
    parts.add(new Part(MinutesPart.MEETING, "Meeting details", List.of(new Passage.Words(held()))));
    List<Passage.Labelled.Row> attendance = new ArrayList<>(new AttendanceRows(of, byItem).all());
    standing.row(of.layout()).ifPresent(attendance::add);
    parts.add(
        new Part(MinutesPart.ATTENDANCE, "Attendance", List.of(new Passage.Labelled(attendance))));
    if (!business.questions().isEmpty()) {
      parts.add(
          new Part(
              MinutesPart.QUESTIONS,
              "Questions from the public",
              new BusinessMinutes(business, of.layout()).questions()));
    }

    Map<String, Part> items = new HashMap<>();
    for (BusinessView.Item item : business.agenda()) {
      String id = item.item().id();
      items.put(
          id,
          new Part(
              id,
              item.title(),
              new BusinessMinutes(business, of.layout())
                  .of(item, standing.inquorate(id), byItem.row(id, item.item().interests()))));
    }
    for (MinutedCase minuted : cases) {
      String id = minuted.item().item();
      Set<PersonId> withdrew =
          new MinutesItemGenerator(of).stoodAside(minuted.item()).collect(Collectors.toSet());
      CaseMinutes written =
          new CaseMinutes(minuted, of.layout(), standing.inquorate(id), byItem.row(id, withdrew));
      items.put(id, new Part(id, written.title(), written.passages()));
    }
    List<String> withheld = new ArrayList<>();
    for (AgendaOrder.Position position : order.positions()) {
      Part item = items.get(position.item());
      if (item == null) {
        withheld.add(position.number());
      } else {
        parts.add(
            new Part(
                item.id(),
                new MinutesPart.Position(position.number(), withheld),
                item.title(),
                item.passages()));
        withheld.clear();
      }
    }
    parts.add(
        new Part(
            MinutesPart.OTHER,
            new MinutesPart.Position("", withheld),
            "Any other business",
            List.of()));
    parts.add(new Part(MinutesPart.NEXT, "Next meeting", List.of(new Passage.Words(next()))));
    return parts;
  }

  /** Returns text such as "Thursday 21 January 2027 at 10am · Room 2, Civic Centre". */
  private String held() {
    MeetingStatus meeting = of.meeting();
    String place =
        meeting.mode() == MeetingMode.REMOTE
            ? "Online"
            : MeetingDetails.of(meeting.meeting(), of.bodyFile().journal()).place();
    return withWeekday(meeting.startsAt()) + (place.isEmpty() ? "" : " · " + place);
  }

  private String next() {
    return of.nextMeeting()
        .map(start -> "The next meeting is on " + withWeekday(start) + ".")
        .orElse("The next meeting is to be confirmed.");
  }

  private static String withWeekday(EventTime time) {
    return time.day().getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.UK)
        + " "
        + time.displayText();
  }
}
