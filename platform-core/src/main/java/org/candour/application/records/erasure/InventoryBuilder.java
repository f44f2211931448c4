package org.candour.application.records.erasure;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.copies.SurveyComment;
import org.candour.application.cases.family.SubjectAnswers;
import org.candour.application.common.command.StoredNames;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.journal.Redactor;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.erasure.ErasureRepository;
import org.candour.application.common.store.minutes.DraftMinutesRepository;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.common.store.returns.DraftReturnRepository;
import org.candour.application.common.store.returns.ReturnApprovalRow;
import org.candour.application.common.store.returns.ReturnKey;
import org.candour.application.people.PartnershipJournal;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.DutyEvent;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.ErasureEvent.Erasure;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.MinutesEvent;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.PeopleEngine;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.retention.HoldRefusals;
import org.candour.engine.retention.MeetingRecords;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.text.CaseEntryFormatter;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.text.PartnershipEntryFormatter;
import org.candour.proof.ByteString;

/**
 * Lists what is stored in a scope. It walks the journals' personal values and not a list of entry
 * kinds, so a new kind of entry can be erased without a change here.
 */
record InventoryBuilder(RequestContext request) {
  private static final ByteString MARKER = ByteString.utf8(Redactor.MARKER);

  private static final Set<String> ORGANISATION_NAMES =
      Set.of(
          OrganisationEvent.OrganisationRecorded.NAME,
          OrganisationEvent.OrganisationRecorded.LOCATION);

  Inventory ofCase(RequestContext.OpenedCase opened) {
    CaseView view = new CaseViewBuilder(request).ofCase(opened);
    Map<Long, JournalEntry> visible =
        view.history().stream().collect(Collectors.toMap(JournalEntry::sequence, entry -> entry));
    CaseEntryFormatter formatter = view.formatter();
    AnswerOwners owners = new AnswerOwners(view);
    List<Inventory.Target> targets = new ArrayList<>();
    for (JournalEntry entry : opened.journal().entries()) {
      List<Erasure> hidden = new ArrayList<>(RetentionStatus.personal(entry));
      JournalEntry shown = visible.get(entry.sequence());
      if (shown != null && !hidden.isEmpty()) {
        List<Erasure> readable = RetentionStatus.personal(shown);
        hidden.removeAll(readable);
        Map<String, String> labels =
            formatter.fields(shown).stream().collect(Collectors.toMap(Field::id, Field::label));
        targets.addAll(
            values(
                shown,
                readable,
                field ->
                    formatter.title(shown)
                        + agencyOf(shown)
                        + owners.of(shown, field).map(", about "::concat).orElse("")
                        + ": "
                        + labels.getOrDefault(field, field)));
      }
      if (!hidden.isEmpty()) {
        String label =
            entry.event().attachedFile().isPresent()
                ? "A file that you cannot see"
                : "Answers that you cannot see";
        targets.add(target(entry, hidden, label, true));
      }
    }
    String caseId = opened.row().id();
    for (ReturnKey draft :
        request.repository(ErasureRepository.class).draftReturns(request.partnership(), caseId)) {
      draftReturn(draft, opened).ifPresent(targets::add);
    }
    privateNotes(caseId).ifPresent(targets::add);
    List<SurveyComment> comments = SurveyComment.in(request, caseId, opened.journal().entries());
    if (!comments.isEmpty()) {
      targets.add(
          new Inventory.SurveyComments(
              new StoredData.Item(
                  "survey-comments",
                  Optional.empty(),
                  "All survey comments (" + comments.size() + ")",
                  "A single comment can be removed from the survey’s results instead.",
                  true),
              comments));
    }
    return new Inventory(
        "Case " + opened.row().reference(),
        caseId,
        opened.journal().entries(),
        targets,
        subjects(view, opened.journal().entries(), targets),
        HoldRefusals.inCase(opened.journal().entries()));
  }

  /** One item for each of several subjects. It names them, so that the wrong one is not erased. */
  private static List<StoredData.Item> subjects(
      CaseView view, List<JournalEntry> journal, List<Inventory.Target> targets) {
    List<FamilyMember> subjects = view.family().subjects();
    if (subjects.size() < 2) {
      return List.of();
    }
    List<StoredData.Item> items = new ArrayList<>();
    for (FamilyMember subject : subjects) {
      SubjectAnswers answers = new SubjectAnswers(view, journal, subject.id());
      Predicate<Erasure> isTheirs =
          value -> answers.includes(journal.get((int) value.place() - 1), value.field());
      List<String> theirs =
          targets.stream()
              .filter(
                  target ->
                      target instanceof Inventory.Values stored
                          && stored.values().stream().allMatch(isTheirs))
              .map(target -> target.item().id())
              .toList();
      if (!theirs.isEmpty()) {
        items.add(
            new StoredData.Item(
                "subject." + subject.id(),
                Optional.empty(),
                "Everything about "
                    + subject.displayName()
                    + " (subject "
                    + (subjects.indexOf(subject) + 1)
                    + ")",
                "Their details, their own facts and contact with them: "
                    + Plural.count(theirs.size(), "item")
                    + ". The review goes on without them.",
                false,
                theirs));
      }
    }
    return items;
  }

  private Optional<Inventory.Target> draftReturn(
      ReturnKey draft, RequestContext.OpenedCase opened) {
    ByteString erased = ByteString.of(JournalFormat.writeValue(new Value.Text(Redactor.MARKER)));
    DraftReturnRepository returns = request.repository(DraftReturnRepository.class);
    boolean hasAnswers =
        returns.of(request.partnership(), draft).stream()
            .anyMatch(row -> !row.content().equals(erased));
    if (!hasAnswers
        && returns
            .findApproval(request.partnership(), draft)
            .flatMap(ReturnApprovalRow::handedBack)
            .isEmpty()) {
      return Optional.empty();
    }
    Optional<Step> step = opened.assessment().stepDefinition(draft.review(), draft.step());
    Optional<String> noticeField =
        step.stream()
            .flatMap(found -> found.questions().stream())
            .map(PathwayQuestion::field)
            .filter(field -> field.kind() == FieldKind.NARRATIVE || field.kind() == FieldKind.TEXT)
            .map(Field::id)
            .findFirst();
    StoredData.Item item =
        new StoredData.Item(
            String.join(".", "return", draft.review(), draft.step(), draft.agency()),
            Optional.empty(),
            "Draft return: " + FrameworkNames.agency(request.framework(), draft.agency()),
            "Not sent, for “"
                + step.map(Step::name).orElse(draft.step())
                + "”."
                + (noticeField.isPresent()
                    ? " The agency will see that its draft was erased."
                    : ""),
            true);
    return Optional.of(new Inventory.DraftReturn(item, draft, noticeField));
  }

  private Optional<Inventory.Target> privateNotes(String caseId) {
    List<OwnNoteRow> notes =
        request
            .repository(ErasureRepository.class)
            .privateNotes(request.partnership(), caseId)
            .stream()
            .filter(note -> !note.content().equals(MARKER))
            .toList();
    StoredData.Item item =
        new StoredData.Item(
            "private-notes",
            Optional.empty(),
            "All private notes on this case (" + notes.size() + ")",
            "Each author will see that their note was erased.",
            true);
    return notes.isEmpty()
        ? Optional.empty()
        : Optional.of(new Inventory.PrivateNotes(item, notes));
  }

  /** Leaves out whatever belongs to a case that the caller has no access to. */
  Optional<Inventory> ofMeeting(String body, String meeting) {
    List<JournalEntry> journal = bodyJournal(body);
    List<JournalEntry> entries = MeetingRecords.in(journal).get(meeting);
    if (entries == null) {
      return Optional.empty();
    }
    Map<String, String> caseByItem = new HashMap<>();
    for (JournalEntry entry : entries) {
      if (entry.event() instanceof AgendaEvent.ItemListed item) {
        caseByItem.put(item.item(), item.caseId());
      }
    }
    List<Inventory.Target> targets = new ArrayList<>();
    for (JournalEntry entry : entries) {
      List<Erasure> accessible =
          RetentionStatus.personal(entry).stream()
              .filter(
                  value ->
                      MeetingRecords.casesOf(value, entries).stream().allMatch(request::hasAccess))
              .toList();
      targets.addAll(
          values(entry, accessible, field -> meetingLabel(entry.event(), field, caseByItem)));
    }
    for (MinutesTextRow row :
        request.repository(DraftMinutesRepository.class).of(request.partnership(), body, meeting)) {
      Optional<String> caseId = Optional.ofNullable(caseByItem.get(row.part()));
      if (caseId.map(request::hasAccess).orElse(true)
          && row.content().length() > 0
          && !row.content().equals(MARKER)) {
        StoredData.Item item =
            new StoredData.Item(
                "minutes." + row.part(),
                Optional.empty(),
                "Draft minutes: " + partName(row.part(), caseByItem),
                "Saved by " + name(row.person()) + ", " + LondonTime.format(row.at()),
                false);
        targets.add(new Inventory.DraftMinutes(item, row, caseId));
      }
    }
    String day =
        request
            .tx()
            .meetings()
            .find(request.partnership(), body, meeting)
            .map(row -> ", " + LondonTime.format(LondonTime.dayOf(row.startsAt())))
            .orElse("");
    return Optional.of(
        new Inventory(
            request.bodyName(body) + day,
            Ids.ofBody(body),
            journal,
            targets,
            List.of(),
            HoldRefusals.inMeeting(entries)));
  }

  private String meetingLabel(JournalEvent event, String field, Map<String, String> caseByItem) {
    if (event instanceof MinutesEvent.MinutesSent) {
      return "Minutes sent to the chair: " + partName(field, caseByItem);
    }
    if (event instanceof MinutesEvent.MinutesAnswered) {
      return "The chair’s comment on the minutes";
    }
    return bodyLabel(event, field);
  }

  private String bodyLabel(JournalEvent event, String field) {
    if (event instanceof DutyEvent.DutyDone done) {
      RecurringDuty duty = request.framework().duties().get(done.duty());
      return (duty == null ? humanise(done.duty()) : duty.name()) + ": " + fieldName(field);
    }
    if (event instanceof ErasureEvent.ValuesErased) {
      return "Reason for an erasure";
    }
    return humanise(StoredNames.of(event.getClass())) + ": " + fieldName(field);
  }

  private String partName(String part, Map<String, String> caseByItem) {
    return Optional.ofNullable(caseByItem.get(part))
        .flatMap(caseId -> request.caseById(caseId))
        .map(row -> "Case " + row.reference())
        .orElseGet(() -> fieldName(part));
  }

  /** The partnership's own journal, and the entries of bodies that belong to no meeting. */
  Inventory ofPartnership() {
    List<JournalEntry> journal = PartnershipJournal.of(request).journal().entries();
    PartnershipEntryFormatter formatter =
        new PartnershipEntryFormatter(
            request.framework(),
            PeopleEngine.roster(journal, Instant.MAX),
            request.data().names(),
            journal);
    List<Inventory.Target> targets = new ArrayList<>();
    Map<String, List<Erasure>> organisationNames = new LinkedHashMap<>();
    for (JournalEntry entry : journal) {
      List<Erasure> values = new ArrayList<>(RetentionStatus.personal(entry));
      if (entry.event() instanceof OrganisationEvent.OrganisationRecorded recorded) {
        List<Erasure> naming =
            values.stream().filter(value -> ORGANISATION_NAMES.contains(value.field())).toList();
        naming.forEach(
            value ->
                organisationNames
                    .computeIfAbsent(
                        recorded.organisation() + "/" + recorded.name(), key -> new ArrayList<>())
                    .add(value));
        values.removeAll(naming);
      }
      targets.addAll(
          values(entry, values, field -> formatter.title(entry) + ": " + formatter.label(field)));
    }
    // Every change to an organisation repeats its name.
    for (List<Erasure> values : organisationNames.values()) {
      JournalEntry first = journal.get((int) values.get(0).place() - 1);
      targets.add(target(first, values, formatter.title(first) + ": Name and location", false));
    }
    Set<String> bodies = new TreeSet<>(Set.of(BodyFile.NO_BODY));
    request
        .data()
        .history()
        .versions()
        .forEach(version -> bodies.addAll(version.bodies().keySet()));
    for (String body : bodies) {
      List<JournalEntry> entries = bodyJournal(body);
      Set<Long> ofMeetings =
          MeetingRecords.in(entries).values().stream()
              .flatMap(List::stream)
              .map(JournalEntry::sequence)
              .collect(Collectors.toSet());
      for (JournalEntry entry : entries) {
        if (!ofMeetings.contains(entry.sequence())) {
          targets.addAll(
              values(
                  entry,
                  RetentionStatus.personal(entry),
                  field -> bodyLabel(entry.event(), field)));
        }
      }
    }
    return new Inventory(
        "People, policy and recurring tasks",
        Ids.ofPartnership(request.partnership()),
        journal,
        targets);
  }

  private List<JournalEntry> bodyJournal(String body) {
    return request.data().bodyJournal(body).entries();
  }

  /** One item for each value, except that the name and hash of a file are one item. */
  private List<Inventory.Target> values(
      JournalEntry entry, List<Erasure> values, UnaryOperator<String> label) {
    List<Inventory.Target> targets = new ArrayList<>();
    List<Erasure> file = new ArrayList<>();
    for (Erasure value : values) {
      if (entry.event().attachedFile().isPresent()
          && Set.of(AttachedFile.NAME, AttachedFile.HASH).contains(value.field())) {
        file.add(value);
      } else {
        targets.add(target(entry, List.of(value), label.apply(value.field()), false));
      }
    }
    if (!file.isEmpty()) {
      targets.add(target(entry, file, fileLabel(entry.event()), false));
    }
    return targets;
  }

  private static String fileLabel(JournalEvent event) {
    return event.answers().getOrDefault(AttachedFile.NAME, new Value.Erased()).open()
            instanceof Value.Text name
        ? "Attached file “" + name.text() + "”"
        : "Attached file";
  }

  private Inventory.Target target(
      JournalEntry entry, List<Erasure> values, String label, boolean hidden) {
    String detail =
        "Entry "
            + entry.sequence()
            + ", recorded by "
            + name(entry.metadata().by().person())
            + ", "
            + LondonTime.format(entry.metadata().recorded());
    return new Inventory.Values(
        new StoredData.Item(
            values.get(0).value(), Optional.of(entry.sequence()), label, detail, hidden),
        entry.subject(),
        values);
  }

  private String name(PersonId person) {
    return PersonNames.nameOf(request.data().names(), person, "the service");
  }

  private static String fieldName(String field) {
    return field.equals("why") ? "Reason" : humanise(field);
  }

  /** Turns "other-business" into "Other business". */
  private static String humanise(String id) {
    return id.substring(0, 1).toUpperCase(Locale.ROOT) + id.substring(1).replace('-', ' ');
  }

  /** Tells one agency's return from another's. */
  private String agencyOf(JournalEntry entry) {
    return entry.event() instanceof StepDone done
        ? done.agency()
            .map(agency -> " (" + FrameworkNames.agency(request.framework(), agency) + ")")
            .orElse("")
        : "";
  }
}
