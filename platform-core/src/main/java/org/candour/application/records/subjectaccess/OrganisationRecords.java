package org.candour.application.records.subjectaccess;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.OrganisationEvent.OrganisationRecorded;
import org.candour.engine.people.Directory;
import org.candour.engine.text.PartnershipEntryFormatter;

/**
 * Builds the {@link HeldRecord} of each organisation in the directory. A childminder's has her own
 * name and telephone number.
 */
final class OrganisationRecords {
  private OrganisationRecords() {}

  static List<HeldRecord> of(PeopleHistory history) {
    PartnershipEntryFormatter formatter = history.entryFormatter();
    Directory directory = Directory.in(history.entries());
    Map<String, List<JournalEntry>> entries =
        directory.entries().stream()
            .collect(
                Collectors.groupingBy(
                    entry -> ((OrganisationRecorded) entry.event()).organisation()));
    return directory.all().stream()
        .map(
            organisation ->
                new HeldRecord(
                    RecordId.ofOrganisation(organisation.id()),
                    "Directory entry for " + organisation.displayName(),
                    CaseSubject.unknown(),
                    entries.getOrDefault(organisation.id(), List.of()).stream()
                        .map(entry -> RoleHolderRecords.section(formatter.of(entry), List.of()))
                        .toList(),
                    List.of(),
                    List.of(),
                    List.of()))
        .toList();
  }
}
