package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.work.search.MeetingContent;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.BusinessAgenda;

/** Builds the {@link HeldRecord} of a meeting, and the parts of it that belong to a case. */
final class MeetingSections {
  private MeetingSections() {}

  /** A meeting's general notes and its files. Its items belong to their cases. */
  static HeldRecord ofMeeting(MeetingContent meeting) {
    List<RecordSection> sections = new ArrayList<>(minutes(meeting, Optional.empty()));
    if (!meeting.business().isEmpty()) {
      sections.add(
          new RecordSection("Business of the meeting", false, "", List.of(), meeting.business()));
    }
    meeting.questions().stream().map(MeetingSections::question).forEach(sections::add);
    List<HeldRecord.Attachment> attachments = new ArrayList<>(attachments(meeting));
    meeting
        .papers()
        .forEach(
            (item, papers) -> {
              AttachmentTarget target =
                  new AttachmentTarget.AtMeeting(
                      meeting.row().body(), meeting.row().meeting(), Optional.of(item));
              papers.forEach(paper -> attachments.add(new HeldRecord.Attachment(target, paper)));
            });
    for (FileView file : attachments.stream().map(HeldRecord.Attachment::file).toList()) {
      sections.add(
          new RecordSection(
              "File attached to the meeting",
              false,
              LondonTime.format(file.attached()) + ". Attached by " + file.by() + ".",
              List.of(),
              List.of(new Passage.Answer("File name", file.name()))));
    }
    return new HeldRecord(
            new RecordId(
                RecordId.Kind.MEETING, meeting.row().body() + "/" + meeting.row().meeting()),
            meeting.title(),
            CaseSubject.unknown(),
            sections,
            attachments,
            List.of(),
            List.of())
        .with(
            List.of(),
            meeting.questions().stream()
                .map(
                    question ->
                        new RecordedDetail(
                            List.of(Topic.unattributed("asker", "Question from")),
                            Meaning.NAME,
                            new Value.Text(question.asker())))
                .toList());
  }

  /** The sender is named in the title, so that an extract about them has the whole exchange. */
  private static RecordSection question(BusinessAgenda.Question question) {
    List<Passage> content =
        new ArrayList<>(List.of(new Passage.Answer("Question", question.text())));
    if (!question.response().isEmpty()) {
      content.add(new Passage.Answer("Response", question.response()));
    }
    return new RecordSection(
        "Question from " + question.asker(),
        true,
        "Received " + question.received().displayText() + ".",
        List.of(),
        content);
  }

  /** The parts about this case, or the general parts if there is none, in every version. */
  static List<RecordSection> minutes(MeetingContent meeting, Optional<String> caseId) {
    List<RecordSection> sections = new ArrayList<>();
    for (MinutesView version : meeting.minutes()) {
      String status = version.state() == MinutesView.State.CONFIRMED ? "confirmed" : "draft";
      String title =
          "Minutes of the "
              + meeting.title()
              + " (version "
              + version.version()
              + ", "
              + status
              + ")";
      for (MinutesPart part : version.parts()) {
        if (meeting.caseOf(part).equals(caseId)) {
          List<Passage> notes =
              part.text().isEmpty() ? List.of() : List.of(new Passage.Answer("Notes", part.text()));
          sections.add(
              new RecordSection(
                  title + ": " + part.title(),
                  false,
                  "",
                  PlainPassages.of(part.passages()),
                  notes));
        }
      }
    }
    return sections;
  }

  static List<HeldRecord.Attachment> attachments(MeetingContent meeting) {
    AttachmentTarget target =
        new AttachmentTarget.AtMeeting(meeting.row().body(), meeting.row().meeting());
    return meeting.files().stream().map(file -> new HeldRecord.Attachment(target, file)).toList();
  }
}
