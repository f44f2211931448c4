package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.people.PersonRecords;
import org.candour.engine.text.FormattedEntry;
import org.candour.engine.text.PartnershipEntryFormatter;

/** Builds the {@link HeldRecord} of each of the partnership's own people. */
final class RoleHolderRecords {
  private RoleHolderRecords() {}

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
                      .map(entry -> section(entry, List.of(recorded.topic())))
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

  /** Sets out an entry of the partnership's journal. */
  static RecordSection section(FormattedEntry entry, List<Topic> topics) {
    return EntryPassages.section(
        entry,
        "",
        entry.answers().stream()
            .map(answer -> RecordLine.of(new Passage.Answer(answer.label(), answer.answer())))
            .toList(),
        topics);
  }
}
