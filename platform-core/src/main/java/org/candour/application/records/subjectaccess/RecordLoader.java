package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectAnswers;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.identifiers.AnswerMeanings;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseMeetingRow;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.application.common.store.notes.NoteRepository;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.application.work.search.MeetingContent;
import org.candour.document.pdf.Passage;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.learning.Course;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.people.PersonRecords;
import org.candour.engine.text.CaseEntryFormatter;
import org.candour.engine.text.FormattedEntry;
import org.candour.engine.text.PartnershipEntryFormatter;
import org.candour.engine.validation.Journal;

/** Builds the {@link HeldRecord} of a case, meeting or person from the user's own views. */
record RecordLoader(RequestContext request) {

  /** A case with the user's own notes, and its items in the minutes of these meetings. */
  HeldRecord ofCase(CaseView view, List<MeetingContent> meetings) {
    List<RecordSection> sections = new ArrayList<>();
    List<String> names =
        new ArrayList<>(
            CaseIdentifiers.of(
                    view.reference(),
                    view.history(),
                    Map.of(),
                    new AnswerMeanings(view.frameworks().versions()))
                .names());
    CaseEntryFormatter formatter = view.formatter();
    CaseTopics topics = new CaseTopics(view);
    List<RecordedDetail> details = new ArrayList<>();
    Map<JournalEntry, String> titles = new LinkedHashMap<>();
    for (JournalEntry entry : view.history()) {
      if (entry.event() instanceof CaseLinkEvent) {
        continue; // the bundle's recipient cannot open the other case
      }
      if (entry.event() instanceof ProtectionEvent) {
        continue; // it holds nothing personal, and would reveal that there is a warning
      }
      List<RecordLine> answers = new ArrayList<>();
      List<Field> fields = formatter.fields(entry);
      List<Topic> ofEntry = topics.ofEntry(entry, fields);
      for (Field field : fields) {
        Value value = entry.event().answers().getOrDefault(field.id(), new Value.Nil());
        if (entry.event().attachedFile().isEmpty() || !field.id().equals(AttachedFile.HASH)) {
          List<Topic> ofAnswer =
              Stream.concat(ofEntry.stream(), topics.ofAnswer(entry, field).stream()).toList();
          Value worded =
              Chronology.asksWhoSeen(field) ? view.seenSubjects().worded(field, value) : value;
          RecordLine line = RecordLine.of(field, worded, ofAnswer);
          Optional<Value> open = topics.unrestricted(entry, field);
          if (!open.equals(Optional.of(value))) {
            line =
                line.restricted(
                    Topic.restricted(entry.sequence()), open.map(rest -> passage(field, rest)));
            RecordedDetail.in(line.topics(), field, value)
                .map(
                    detail -> open.map(rest -> detail.without(passage(field, rest))).orElse(detail))
                .forEach(details::add);
          }
          if (!ofAnswer.isEmpty()) {
            RecordedDetail.in(ofAnswer, field, value).forEach(details::add);
          }
          answers.add(line);
        }
        names(field, value).forEach(names::add);
      }
      RecordSection section =
          section(
              formatter.of(entry),
              familyMemberIn(entry, view) + candidateIn(entry) + auditSubjectIn(entry, view),
              answers,
              ofEntry);
      sections.add(section);
      titles.put(entry, section.title());
    }
    List<HeldRecord.Attachment> files = new ArrayList<>();
    for (FileView file :
        MeetingContent.allVersions(AttachmentService.files(request, view.id(), view.history()))) {
      files.add(
          new HeldRecord.Attachment(
              Optional.of(new AttachmentTarget.InCase(view.reference())),
              file,
              topics.isRestrictedFile(file.sequence())
                  ? List.of(Topic.restricted(file.sequence()))
                  : List.of()));
    }
    List<String> omissions = new ArrayList<>();
    for (MeetingContent meeting : meetings) {
      sections.addAll(minutes(meeting, Optional.of(view.id())));
      if (meeting.caseOfItem().values().stream().allMatch(view.id()::equals)) {
        files.addAll(attachments(meeting));
      } else if (!meeting.files().isEmpty()) {
        omissions.add(
            "The files of the "
                + meeting.title()
                + " are not included with case "
                + view.reference()
                + ", because that meeting also discussed other cases.");
      }
    }
    sections.addAll(surveyComments(view, omissions));
    sections.addAll(ownNotes(view.id()));
    return new HeldRecord(
        new RecordId(RecordId.Kind.CASE, view.reference()),
        view.assessment().matter().map(matter -> matter.type().name()).orElse("Case")
            + " "
            + view.reference(),
        CaseSubject.of(view.assessment().facts()),
        sections,
        files,
        names,
        omissions,
        subjects(view, titles),
        topics.people(),
        details);
  }

  private static List<SubjectSections> subjects(CaseView view, Map<JournalEntry, String> titles) {
    List<FamilyMember> subjects = view.family().subjects();
    if (subjects.size() < 2) {
      return List.of();
    }
    return subjects.stream()
        .map(
            subject ->
                new SubjectSections(
                    subject,
                    titles.keySet().stream()
                        .filter(new SubjectAnswers(view, view.history(), subject.id())::includesAny)
                        .map(titles::get)
                        .collect(Collectors.toSet())))
        .toList();
  }

  /** The comments in a course's surveys. They are unattributed, but may name a person. */
  private List<RecordSection> surveyComments(CaseView view, List<String> omissions) {
    List<RecordSection> sections = new ArrayList<>();
    SurveyRepository surveys = request.tx().repository(SurveyRepository.class);
    for (ReviewStatus review : view.assessment().reviews()) {
      for (SurveyAudience audience :
          review.type().steps().stream().flatMap(step -> step.items().survey().stream()).toList()) {
        SurveyRepository.Survey survey =
            new SurveyRepository.Survey(view.id(), review.review(), audience);
        int replies = surveys.replied(request.partnership(), survey).size();
        Map<String, String> questions =
            new LearningJournal(view.history())
                    .course(review.review())
                    .questions(audience, view.frameworks(), LondonTime.dayOf(request.now()))
                    .stream()
                    .filter(question -> question.options().isEmpty())
                    .collect(Collectors.toMap(Field::id, Field::label));
        if (replies >= Course.MIN_REPLIES) {
          surveys.answers(request.partnership(), survey).stream()
              .filter(answer -> questions.containsKey(answer.question()))
              .forEach(
                  answer ->
                      sections.add(
                          new RecordSection(
                              "Comment in the survey of " + audience.code(),
                              true,
                              "",
                              List.of(),
                              List.of(
                                  new Passage.Answer(
                                      questions.getOrDefault(answer.question(), ""),
                                      answer.answer())))));
        } else if (replies > 0) {
          omissions.add(
              "The survey of "
                  + audience.code()
                  + " in "
                  + view.reference()
                  + " is not included, because it has too few replies to hide who gave them.");
        }
      }
    }
    return sections;
  }

  /** The meetings that had the case on their agenda, oldest first. */
  List<MeetingRow> meetingsOf(String caseId) {
    return request.tx().meetings().ofCase(request.partnership(), caseId).stream()
        .map(CaseMeetingRow::meeting)
        .distinct()
        .sorted(Comparator.comparing(MeetingRow::startsAt))
        .toList();
  }

  /** A meeting's general notes and its files. Its items belong to their cases. */
  static HeldRecord ofMeeting(MeetingContent meeting) {
    List<RecordSection> sections = new ArrayList<>(minutes(meeting, Optional.empty()));
    if (!meeting.business().isEmpty()) {
      sections.add(
          new RecordSection("Business of the meeting", false, "", List.of(), meeting.business()));
    }
    meeting.questions().stream().map(RecordLoader::question).forEach(sections::add);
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

  /** One record for each of the partnership's own people, from its journal. */
  static List<HeldRecord> ofPeople(PeopleHistory history) {
    PartnershipEntryFormatter formatter = history.entryFormatter();
    List<HeldRecord> records = new ArrayList<>();
    for (Map.Entry<PersonId, List<JournalEntry>> person :
        PersonRecords.in(history.entries()).entries().entrySet()) {
      String id = person.getKey().value();
      String name = PersonNames.nameOf(history.people().names(), person.getKey());
      RecordedPerson recorded = RecordedPerson.named(id, Optional.of(name), "role holder");
      records.add(
          new HeldRecord(
                  new RecordId(RecordId.Kind.PERSON, id),
                  "Roles and contact details of " + name,
                  new CaseSubject(List.of(name), Optional.empty()),
                  person.getValue().stream()
                      .map(formatter::of)
                      .map(entry -> personSection(entry, recorded))
                      .toList(),
                  List.of(),
                  List.of(),
                  List.of())
              .with(
                  List.of(recorded),
                  List.of(
                      new RecordedDetail(
                          List.of(recorded.topic()), Meaning.NAME, new Value.Text(name)))));
    }
    return records;
  }

  private static RecordSection personSection(FormattedEntry entry, RecordedPerson person) {
    return section(
        entry,
        "",
        entry.answers().stream()
            .map(answer -> RecordLine.of(new Passage.Answer(answer.label(), answer.answer())))
            .toList(),
        List.of(person.topic()));
  }

  /** Naming a family member in the title makes all their details part of an extract about them. */
  private static String familyMemberIn(JournalEntry entry, CaseView view) {
    String id = personIn(entry.event());
    if (id.isEmpty()) {
      return "";
    }
    if (Contacts.isPractitioner(id)) {
      return Contacts.of(Journal.of(view.history()), view.assessment().facts().meanings())
          .person(id)
          .map(person -> " (" + person.name() + ")")
          .orElse("");
    }
    return view.family()
        .member(id)
        .or(() -> Family.includingRemoved(view.history()).member(id))
        .map(member -> String.join("; ", member.identity().names()))
        .filter(names -> !names.isEmpty())
        .map(names -> " (" + names + ")")
        .orElse("");
  }

  /**
   * Like {@link #familyMemberIn}, for the subject of an audit, whom the agencies' answers need not
   * name.
   */
  private static String auditSubjectIn(JournalEntry entry, CaseView view) {
    JournalEvent event =
        entry.event() instanceof AuditEvent.AuditConcernUpdated update
            ? view.history().stream()
                .filter(other -> other.sequence() == update.concern())
                .findFirst()
                .orElse(entry)
                .event()
            : entry.event();
    String id = auditSubjectId(event);
    if (id.equals(AuditSubject.SELF)) {
      return "";
    }
    String latestName = "";
    for (JournalEntry other : view.history()) {
      if (other.event() instanceof AuditEvent.AuditSubjectRecorded recorded
          && recorded.subject().equals(id)) {
        latestName = " (" + AuditSubject.of(recorded).name() + ")";
      }
    }
    return latestName;
  }

  /**
   * Like {@link #familyMemberIn}, for a candidate for reviewer, whose quote and notes need not
   * repeat their name.
   */
  private static String candidateIn(JournalEntry entry) {
    Value name = entry.event().answers().getOrDefault(CommissionEvent.NAME, new Value.Nil());
    return entry.event() instanceof CommissionEvent.CandidateRecorded
            && name.open() instanceof Value.Text text
        ? " (" + text.text() + ")"
        : "";
  }

  private static RecordSection section(
      FormattedEntry entry, String titleSuffix, List<RecordLine> answers, List<Topic> topics) {
    List<RecordLine> content = new ArrayList<>();
    entry.sentences().forEach(sentence -> content.add(RecordLine.of(new Passage.Words(sentence))));
    content.addAll(answers);
    return new RecordSection(
        "Entry " + entry.entry().sequence() + ": " + entry.title() + titleSuffix,
        true,
        entry.when() + ". Recorded by " + entry.by() + ".",
        entry.later().stream().<Passage>map(Passage.Words::new).toList(),
        content,
        topics);
  }

  /** A chronology or a group is a table with every row; anything else is a single answer. */
  static Passage passage(Field field, Value value) {
    if (!(value.open() instanceof Value.Rows table) || table.rows().isEmpty()) {
      return new Passage.Answer(field.label(), field.displayText(value));
    }
    List<Field> columns = columns(field, table);
    return new Passage.Table(
        field.label(),
        columns.stream().map(Field::label).toList(),
        table.rows().stream().map(row -> cells(columns, row)).toList());
  }

  /** The field's columns, then any others that were stored: nothing held may be dropped. */
  static List<Field> columns(Field field, Value.Rows table) {
    Map<String, Field> columns = new LinkedHashMap<>();
    field.parts().forEach(part -> columns.put(part.field().id(), part.field()));
    for (Map<String, Value> row : table.rows()) {
      for (String id : row.keySet()) {
        columns.computeIfAbsent(
            id, key -> new Field(key, key, Optional.empty(), FieldKind.TEXT, List.of(), true));
      }
    }
    return List.copyOf(columns.values());
  }

  private static List<String> cells(List<Field> columns, Map<String, Value> row) {
    return columns.stream()
        .map(
            column -> Optional.ofNullable(row.get(column.id())).map(column::displayText).orElse(""))
        .toList();
  }

  private static Stream<String> names(Field field, Value value) {
    if (value.open() instanceof Value.Rows table) {
      return columns(field, table).stream()
          .flatMap(
              column ->
                  table.rows().stream()
                      .flatMap(row -> Stream.ofNullable(row.get(column.id())))
                      .flatMap(cell -> names(column, cell)));
    }
    return value.open() instanceof Value.Text text && field.meaning().namesAnyone()
        ? Arrays.stream(text.text().split("[;\\n]")).map(String::strip)
        : Stream.empty();
  }

  /** The parts about this case, or the general parts if there is none, in every version. */
  private static List<RecordSection> minutes(MeetingContent meeting, Optional<String> caseId) {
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
              new RecordSection(title + ": " + part.title(), false, "", part.passages(), notes));
        }
      }
    }
    return sections;
  }

  private static List<HeldRecord.Attachment> attachments(MeetingContent meeting) {
    AttachmentTarget target =
        new AttachmentTarget.AtMeeting(meeting.row().body(), meeting.row().meeting());
    return meeting.files().stream().map(file -> new HeldRecord.Attachment(target, file)).toList();
  }

  private List<RecordSection> ownNotes(String caseId) {
    return request
        .tx()
        .repository(NoteRepository.class)
        .of(request.partnership(), caseId, request.person())
        .stream()
        .map(
            note ->
                new RecordSection(
                    "Private note",
                    false,
                    LondonTime.format(note.at()) + ". Written by " + request.caller().name() + ".",
                    List.of(),
                    List.of(new Passage.Answer("Note", note.content().utf8()))))
        .toList();
  }

  static String personIn(JournalEvent event) {
    if (event instanceof FamilyEvent family) {
      return family.member();
    }
    return event instanceof ContactEvent contact ? contact.about().orElse("") : "";
  }

  static String auditSubjectId(JournalEvent event) {
    if (event instanceof AuditEvent.AuditFormSent form) {
      return form.subject();
    }
    if (event instanceof AuditEvent.AuditConcernRaised concern) {
      return concern.subject();
    }
    return event instanceof AuditEvent.AuditSubjectRecorded recorded
        ? recorded.subject()
        : AuditSubject.SELF;
  }
}
