package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectAnswers;
import org.candour.application.cases.family.SubjectStorage;
import org.candour.application.common.request.CommandContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.ProceedingsEvent;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.Referrer;
import org.candour.engine.access.Audience;
import org.candour.engine.access.EventTraits;
import org.candour.engine.access.UnitOnlyEntries;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.validation.Journal;

/** Says whose each entry and answer of a case is, and which are warnings or restricted. */
final class CaseTopics {
  /** The audiences of entries whose text even the case's full readers do not see. */
  private static final Set<Audience> UNIT_ONLY =
      Set.of(Audience.AUDITORS, Audience.RETENTION_MANAGERS, Audience.CONFIRMATION);

  private final CaseView view;
  private final Map<Long, JournalEntry> entries = new HashMap<>();
  private final Map<Long, JournalEvent> unrestricted = new HashMap<>();
  private final Map<String, RecordedPerson> people = new LinkedHashMap<>();
  private final Set<String> policyQuestions = new HashSet<>();
  private final Set<EntryMetadata> referralNotes = new HashSet<>();
  private final SafetyQuestions safety;
  private final UnitOnlyEntries unitLog;
  private final long lastErasure;
  private final boolean hasWarnings;
  private final boolean hidesAddress;
  private final Set<AnswerKey> warned;
  private final RestrictedWords unsafeElsewhere;

  /**
   * Reads a case.
   *
   * @param unsafeElsewhere the addresses that any case of the partnership marks as unsafe
   */
  CaseTopics(CaseView view, RestrictedWords unsafeElsewhere) {
    this.view = view;
    this.unitLog = UnitOnlyEntries.in(view.history());
    this.unsafeElsewhere = unsafeElsewhere;
    this.safety = new SafetyQuestions(view.frameworks().versions());
    this.lastErasure =
        view.history().stream()
            .filter(entry -> entry.event() instanceof ErasureEvent)
            .mapToLong(JournalEntry::sequence)
            .max()
            .orElse(0);

    WarnedAddresses addresses =
        WarnedAddresses.in(Journal.of(view.history()), view.frameworks().meanings());
    this.hasWarnings = addresses.hasWarnings();
    this.hidesAddress = addresses.hidesAny();
    this.warned =
        addresses.all().stream()
            .map(ProtectionEvent.Whereabouts::answer)
            .collect(Collectors.toSet());
    view.history().forEach(entry -> entries.put(entry.sequence(), entry));
    view.without(RestrictedContent.in(view.history()).exceptAddresses())
        .history()
        .forEach(entry -> unrestricted.put(entry.sequence(), entry.event()));
    for (Framework version : view.frameworks().versions()) {
      policyQuestions.addAll(version.facts().keySet());
      version.questions().forEach(question -> policyQuestions.add(question.id()));
    }
    Stream.concat(
            view.family().members().stream(),
            Family.includingRemoved(view.history()).members().stream())
        .forEach(member -> people.computeIfAbsent(member.id(), id -> familyMember(member)));
    view.history().forEach(this::addPerson);
    new CaseReferrals(Journal.of(view.history()), view.frameworks().versions())
        .metadataOfNotes()
        .forEach(referralNotes::add);
  }

  private RecordedPerson familyMember(FamilyMember member) {
    boolean subject =
        view.family().subjects().stream().anyMatch(other -> other.id().equals(member.id()));
    String added =
        view.history().stream()
            .filter(
                entry ->
                    entry.event() instanceof FamilyEvent.RelativeAdded relative
                        && relative.member().equals(member.id()))
            .map(entry -> " in entry " + entry.sequence())
            .findFirst()
            .orElse("");
    return new RecordedPerson(
        member.id(), member.identity(), (subject ? "subject" : "family member") + added);
  }

  private void addPerson(JournalEntry entry) {
    JournalEvent event = entry.event();
    if ((event instanceof ReviewEvent.ReviewOpened
            || event instanceof FurtherReferralEvent.ReferralAdded)
        && Referrer.FIELDS.stream().anyMatch(field -> event.answers().containsKey(field.id()))) {
      addPerson(referrerId(entry), entry, Referrer.NAME, "referrer");
    }
    personId(entry)
        .ifPresent(
            id -> {
              if (event instanceof CommissionEvent) {
                addPerson(id, entry, CommissionEvent.NAME, "candidate");
              } else if (event instanceof FurtherReferralEvent.AboutPerson person) {
                people.putIfAbsent(
                    id,
                    new RecordedPerson(
                        id,
                        view.referrals().identityOf(person),
                        "person named in entry " + entry.sequence()));
              } else if (event instanceof AuditEvent) {
                addPerson(id, entry, AuditFields.NAME, "audit subject");
              } else {
                addPerson(
                    id,
                    entry,
                    ContactFields.NAME,
                    Contacts.isPractitioner(id) ? "practitioner" : "family member");
              }
            });
  }

  private void addPerson(String id, JournalEntry entry, String nameField, String role) {
    Optional<String> name =
        Optional.ofNullable(entry.event().answers().get(nameField)).flatMap(Value::asText);
    people.putIfAbsent(id, RecordedPerson.named(id, name, role + " in entry " + entry.sequence()));
  }

  private static String referrerId(JournalEntry referral) {
    return "referrer-" + referral.sequence();
  }

  private Optional<String> personId(JournalEntry entry) {
    JournalEvent event = entry.event();
    if (event instanceof FurtherReferralEvent.AboutPerson person) {
      return Optional.of(view.referrals().whoIs(person, view.family()));
    }
    if (event instanceof CommissionEvent.CandidateRecorded) {
      return Optional.of("candidate-" + entry.sequence());
    }
    String audited =
        EntryPeople.auditSubjectId(
            event instanceof AuditEvent.AuditConcernUpdated update
                ? entries.getOrDefault(update.concern(), entry).event()
                : event);
    return audited.equals(AuditSubject.SELF)
        ? Optional.of(EntryPeople.personIn(event)).filter(id -> !id.isEmpty())
        : Optional.of("audit-" + audited);
  }

  boolean hidesAddress() {
    return hidesAddress;
  }

  List<RecordedPerson> people() {
    return List.copyOf(people.values());
  }

  /**
   * Returns the topics of an entry as a whole. A correction's reason may repeat what it corrects.
   */
  List<Topic> ofEntry(JournalEntry entry, List<Field> fields) {
    List<Topic> topics = new ArrayList<>();
    JournalEntry original = original(entry);
    personId(original).map(people::get).map(RecordedPerson::topic).ifPresent(topics::add);
    if (entry.event() instanceof CorrectionEvent.Corrected correction) {
      fields.stream()
          .filter(field -> field.id().equals(correction.field()))
          .forEach(field -> ofAnswer(original, field).ifPresent(topics::add));
    }
    if (original.event() instanceof NoteEvent && referralNotes.contains(original.metadata())) {
      topics.add(Topic.unattributed("referral-note", "Referral stored as a note"));
    }
    if (unitLog.includes(original)) {
      topics.add(unitLogTopic(original));
    }
    if (original.event() instanceof ContactEvent.ContactPaused
        || original.event() instanceof ContactEvent.ContactResumed) {
      topics.add(Topic.warning("pause", "A request not to approach the family", "the case"));
    }
    if (original.event() instanceof ProceedingsEvent) {
      topics.add(
          Topic.warning(
              original.sequence() + "-proceedings",
              "Update on parallel proceedings",
              "entry " + original.sequence()));
    }
    if (original.event() instanceof ProtectionEvent) {
      long sequence = original.sequence();
      topics.add(
          Topic.warning(sequence + "-protection", "Decision on a protection", "entry " + sequence));
    }
    if (original.event() instanceof ReportEvent.ReportSectionSaved saved
        && safety.hasSection(saved.section())) {
      long sequence = original.sequence();
      topics.add(Topic.warning(sequence + "-section", "Section of a report", "entry " + sequence));
    }
    // An erased name can no longer be sought, and an erasure does not rename a file.
    if (original.event().attachedFile().isPresent() && original.sequence() < lastErasure) {
      topics.add(Topic.unattributed("file-names", "Names of files attached before an erasure"));
    }
    if (original.event() instanceof ReturnEvent.ReturnRestricted
        || isRestrictedFile(original.sequence())) {
      topics.add(Topic.restricted(original.sequence()));
    }
    return topics;
  }

  /** An entry of the log is left out or included together with its files, pin and to-do. */
  private Topic unitLogTopic(JournalEntry entry) {
    JournalEvent event = entry.event();
    long parent = entry.sequence();
    if (event instanceof LogEvent.LogFileAttached file) {
      parent = file.entry();
    } else if (event instanceof LogEvent.LogEntryPinned pin) {
      parent = pin.entry();
    } else if (event instanceof LogEvent.TaskChased chased) {
      parent = chased.entry().orElse(parent);
    } else if (event instanceof LogEvent.ToDoSet toDo) {
      parent = toDo.entry();
    } else if (event instanceof LogEvent.ToDoClosed closed && entries.containsKey(closed.toDo())) {
      return unitLogTopic(entries.getOrDefault(closed.toDo(), entry));
    }
    return Topic.unitLog(parent);
  }

  /** Returns the topics of a saved email, or of one of its attachments. */
  List<Topic> ofLogFile(long sequence) {
    return Stream.ofNullable(entries.get(sequence))
        .flatMap(entry -> ofEntry(entry, List.of()).stream())
        .toList();
  }

  boolean isRestrictedFile(long sequence) {
    JournalEntry entry = entries.get(sequence);
    return entry != null
        && entry.event().attachedFile().isPresent()
        && !entry.event().equals(unrestricted.get(sequence));
  }

  private JournalEntry original(JournalEntry entry) {
    JournalEntry earlier =
        entry.event() instanceof CorrectionEvent.Corrected correction
                && correction.sequence() < entry.sequence()
            ? entries.get(correction.sequence())
            : null;
    return earlier == null ? entry : original(earlier);
  }

  /** Returns the topic that one answer has besides those of its entry. */
  Optional<Topic> ofAnswer(JournalEntry entry, Field field) {
    JournalEvent event = entry.event();
    String where = "entry " + entry.sequence();
    if (event instanceof CorrectionEvent.Corrected && !original(entry).equals(entry)) {
      return Optional.empty();
    }
    if (event instanceof FamilyEvent.SubjectRecorded
        || event instanceof FurtherReferralEvent.FactsReferred) {
      return ofQuestion(entry, field, personId(entry).map(people::get), true);
    }
    if (personId(entry).isPresent()) {
      return QuestionTopics.isWarning(field) || explainsContact(event, field)
          ? Optional.of(Topic.warning(entry.sequence() + "-" + field.id(), field.label(), where))
          : personId(entry)
              .filter(id -> QuestionTopics.locates(field))
              .map(people::get)
              .flatMap(person -> whereabouts(entry, field, person));
    }
    if (Referrer.field(field.id()).isPresent()) {
      return Optional.of(
          Optional.ofNullable(people.get(referrerId(entry)))
              .map(RecordedPerson::topic)
              .orElseGet(() -> Topic.unattributed(field.id(), field.label())));
    }
    if (event instanceof ReportEvent.ReportSectionSaved) {
      return ReportEvent.ReportSectionSaved.questionOf(field.id())
          .flatMap(view.framework()::field)
          .flatMap(question -> ofQuestion(entry, question, Optional.empty(), false));
    }
    if (event instanceof AccessEvent) {
      return Optional.of(
          Topic.unattributed("access-reasons", "Reasons about conflicts of interest and access"));
    }
    if (UNIT_ONLY.contains(EventTraits.of(event).audience())
        && !(event instanceof ProtectionEvent)) {
      return Optional.of(
          Topic.unattributed(
              "private-reasons", "Reasons for erasures, legal holds and sharing words"));
    }
    if (event.attachedFile().isPresent() || !policyQuestions.contains(field.id())) {
      return Optional.empty();
    }
    Optional<RecordedPerson> subject =
        view.family().subjects().stream()
            .filter(
                member ->
                    new SubjectAnswers(view, view.history(), member.id())
                            .includes(entry, field.id())
                        || (SubjectStorage.isNamedInCaseDetails(member)
                            && view.assessment().facts().isAnsweredForEach(field.id())))
            .findFirst()
            .map(member -> people.get(member.id()));
    boolean atReferral =
        event instanceof ReviewEvent.ReviewOpened
            || event instanceof ReviewEvent.FactsRecorded
            || event instanceof FurtherReferralEvent;
    return ofQuestion(entry, field, subject, atReferral);
  }

  /**
   * The reason for not contacting a person, or for doing so against the procedure, is likely to
   * repeat an allegation or a request from the police.
   */
  private static boolean explainsContact(JournalEvent event, Field field) {
    return event instanceof ContactEvent
        && (field.id().equals(CommandContext.WHY)
            || (field.id().equals(ContactFields.NOTE)
                && ContactFields.outcomeOf(event).equals(ContactFields.NOT_ATTEMPTED)));
  }

  private Optional<Topic> ofQuestion(
      JournalEntry entry, Field field, Optional<RecordedPerson> subject, boolean atReferral) {
    if (safety.hasQuestion(field.id())) {
      return Optional.of(QuestionTopics.safety(field, "entry " + entry.sequence()));
    }
    return subject
        .filter(person -> field.meaning().locatesSubject())
        .flatMap(person -> whereabouts(entry, field, person))
        .or(() -> QuestionTopics.of(field, subject, atReferral, "entry " + entry.sequence()));
  }

  private Optional<Topic> whereabouts(JournalEntry entry, Field field, RecordedPerson person) {
    boolean unsafe =
        warned.contains(new AnswerKey(entry.sequence(), field.id()))
            || view.history().stream()
                .filter(version -> original(version).equals(entry))
                .flatMap(version -> Stream.ofNullable(version.event().answers().get(field.id())))
                .anyMatch(address -> !unsafeElsewhere.in(address.displayText()).isEmpty());
    return Optional.of(Topic.whereabouts(person, unsafe)).filter(topic -> unsafe || hasWarnings);
  }

  /** Returns what is left of an answer without restricted material. */
  Optional<Value> unrestricted(JournalEntry entry, Field field) {
    return Optional.ofNullable(unrestricted.get(entry.sequence()))
        .map(event -> event.answers().get(field.id()));
  }
}
