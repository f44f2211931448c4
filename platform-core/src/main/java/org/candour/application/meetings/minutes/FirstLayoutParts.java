package org.candour.application.meetings.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.meetings.business.BusinessPassages;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.minutes.MinutesGenerator.Part;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.meetings.Invitees;
import org.candour.engine.meetings.Invitees.Invitee;
import org.candour.engine.meetings.MinutesConfirmers;
import org.candour.engine.meetings.QuorumRecord;
import org.candour.engine.text.FormattedAnswer;
import org.candour.engine.text.FormattedEntry;
import org.candour.engine.validation.KnownEntry;

/**
 * The parts of minutes that were sent in {@link MinutesLayout#FIRST}. Their words must not change.
 */
record FirstLayoutParts(MinutesGenerator of) {
  /** The answers that are listed in one table, rather than each under a heading. */
  private static final Set<String> SHORT_ANSWERS = Set.of("Yes", "No", "Not known");

  List<Part> all() {
    List<Part> parts = new ArrayList<>();
    parts.add(new Part(MinutesPart.MEETING, "Meeting details", held()));
    BusinessView business = of.business();
    List<Part> cases =
        new MinutesItemGenerator(of).all().stream().map(FirstLayoutParts::part).toList();
    parts.add(new Part(MinutesPart.ATTENDANCE, "Attendance", attendance(quorum(business, cases))));
    BusinessPassages passages = new BusinessPassages(business);
    if (!business.questions().isEmpty()) {
      parts.add(new Part(MinutesPart.QUESTIONS, "Questions from the public", passages.questions()));
    }
    business
        .agenda()
        .forEach(
            item -> parts.add(new Part(item.item().id(), item.title(), passages.minutes(item))));
    parts.addAll(cases);
    parts.add(new Part(MinutesPart.OTHER, "Any other business", List.of()));
    String next = of.nextMeeting().map(EventTime::displayText).orElse("To be confirmed");
    parts.add(new Part(MinutesPart.NEXT, "Next meeting", List.of(new Passage.Words(next))));
    return parts;
  }

  private List<Passage> held() {
    List<PersonId> chaired = new MinutesConfirmers(of.bodyFile(), of.meeting()).chaired();
    return List.of(
        new Passage.Answer("Date and time", of.meeting().startsAt().displayText()),
        new Passage.Answer(
            "Format", of.meeting().mode() == MeetingMode.REMOTE ? "Online" : "In person"),
        new Passage.Answer(
            "Chair", chaired.isEmpty() ? "Not recorded" : of.names(chaired.stream())));
  }

  /** States the quorum once, or for each item if it was not the same for all. */
  private String quorum(BusinessView business, List<Part> cases) {
    QuorumRecord quorum = new QuorumRecord(of.bodyFile(), of.meeting());
    List<Map.Entry<String, String>> byItem = new ArrayList<>();
    business.agenda().stream()
        .filter(item -> item.item().isTaken())
        .forEach(
            item ->
                byItem.add(
                    Map.entry(item.title(), QuorumRecord.describe(quorum.verdict(item.item())))));
    for (Part part : cases) {
      of.meeting()
          .item(part.id())
          .ifPresent(
              item ->
                  byItem.add(Map.entry(part.title(), QuorumRecord.describe(quorum.verdict(item)))));
    }
    // An item that the reader cannot see still stops the claim being made for the whole meeting.
    Stream<String> ofAll =
        Stream.concat(
            byItem.stream().map(Map.Entry::getValue),
            of.meeting().items().stream().map(quorum::verdict).map(QuorumRecord::describe));
    if (!byItem.isEmpty() && ofAll.distinct().count() > 1) {
      return byItem.stream()
          .map(item -> item.getKey() + ". " + item.getValue())
          .collect(Collectors.joining("\n"));
    }
    return byItem.isEmpty() ? quorum.general() : byItem.get(0).getValue();
  }

  private List<Passage> attendance(String quorum) {
    List<Passage> passages = new ArrayList<>();
    List<List<String>> rows =
        of.attended().stream()
            .map(attendee -> List.of(of.name(attendee.person()), attendee.shownAs(), as(attendee)))
            .distinct()
            .toList();
    passages.add(
        rows.isEmpty()
            ? new Passage.Words("No attendance was recorded.")
            : new Passage.Table(
                "Attendance", List.of("Name", "Representing", "Attended as"), rows));
    List<Invitee> missing =
        new Invitees(of.bodyFile(), of.meeting())
            .all().stream()
                .filter(
                    invitee ->
                        of.attended().stream()
                            .noneMatch(attendee -> attendee.person().equals(invitee.person())))
                .toList();
    listed("Apologies", missing.stream().filter(Invitee::apologises)).ifPresent(passages::add);
    listed(
            "Absent",
            missing.stream().filter(invitee -> !invitee.apologises() && !invitee.seats().isEmpty()))
        .ifPresent(passages::add);
    passages.add(new Passage.Answer("Quorum", quorum));
    return passages;
  }

  private Optional<Passage> listed(String heading, Stream<Invitee> invitees) {
    String lines = invitees.map(this::absentee).collect(Collectors.joining("\n"));
    return lines.isEmpty() ? Optional.empty() : Optional.of(new Passage.Answer(heading, lines));
  }

  static String as(Attendee attendee) {
    boolean advises =
        attendee.seat().isPresent()
            && attendee.as() == AttendanceClass.MEMBER
            && !attendee.terms().countsOrVotes();
    return (advises
            ? "Adviser"
            : Sentence.capitalise(attendee.as().displayText().replaceFirst("^an? ", "")))
        + (attendee.mode() == MeetingMode.REMOTE ? ", online" : "");
  }

  private String absentee(Invitee invitee) {
    return of.name(invitee.person())
        + (invitee.seats().isEmpty() ? "" : " (" + String.join("; ", invitee.seats()) + ")")
        + invitee
            .reply()
            .flatMap(MeetingEvent.MeetingInvitationAnswered::deputy)
            .map(deputy -> ", represented by " + of.name(deputy))
            .orElse("");
  }

  private static Part part(MinutedCase minuted) {
    CaseView view = minuted.view();
    List<Passage> passages = new ArrayList<>();
    if (!minuted.withdrew().isEmpty()) {
      passages.add(
          new Passage.Answer(
              "Declared an interest and withdrew", String.join(", ", minuted.withdrew())));
    }
    minuted.decided().forEach(entry -> passages.addAll(passages(entry, view)));
    if (minuted.decided().isEmpty()) {
      passages.add(new Passage.Words("No decision was made."));
    }
    if (!minuted.actions().isEmpty()) {
      passages.add(
          new Passage.Table(
              "Actions added to case " + view.reference() + " on the day",
              List.of("Action", "Owner", "Due date"),
              minuted.actions()));
    }
    return new Part(
        minuted.item().item(), "Case " + view.reference() + ": " + minuted.step(), passages);
  }

  private static List<Passage> passages(KnownEntry known, CaseView view) {
    JournalEntry as = known.entry();
    FormattedEntry formatted =
        view.formatter()
            .of(
                new JournalEntry(
                    as.subject(), as.sequence(), as.metadata(), known.event(), as.verdict()));
    List<Passage> passages = new ArrayList<>();
    List<String> sentences = new ArrayList<>(formatted.sentences());
    if (!known.hasEffect()) {
      sentences.add("This has not taken effect.");
      as.verdict().marks().stream()
          .filter(flag -> flag.kind() == EntryFlag.Kind.BREACH)
          .forEach(flag -> sentences.add(flag.says()));
    }
    passages.add(new Passage.Answer(formatted.title(), String.join("\n", sentences)));
    List<List<String>> points = new ArrayList<>();
    for (FormattedAnswer answer : formatted.answers()) {
      if (SHORT_ANSWERS.contains(answer.answer())) {
        points.add(List.of(answer.label(), answer.answer()));
      } else {
        passages.add(new Passage.Answer(answer.label(), answer.answer()));
      }
    }
    if (!points.isEmpty()) {
      passages.add(
          1, new Passage.Table("Points considered", List.of("Point considered", "Answer"), points));
    }
    return passages;
  }
}
