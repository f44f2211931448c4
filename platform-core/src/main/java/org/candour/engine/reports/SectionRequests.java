package org.candour.engine.reports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.tenancy.PersonId;

/** The latest request for each section of a report on a period, by section id. */
public record SectionRequests(Map<String, JournalEntry> entries) {

  public SectionRequests {
    entries = Map.copyOf(entries);
  }

  public static SectionRequests in(List<JournalEntry> journal) {
    Map<String, JournalEntry> entries = new HashMap<>();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof ReportEvent.ReportSectionRequested request) {
        entries.put(request.section(), entry);
      }
    }
    return new SectionRequests(entries);
  }

  public Optional<ReportEvent.ReportSectionRequested> of(String section) {
    return Optional.ofNullable(entries.get(section))
        .map(entry -> (ReportEvent.ReportSectionRequested) entry.event());
  }

  public boolean isRequestedFrom(PersonId person, String section) {
    return of(section).filter(request -> request.author().equals(person)).isPresent();
  }

  public Stream<PersonId> authors() {
    return entries.keySet().stream()
        .sorted()
        .flatMap(section -> of(section).stream())
        .map(ReportEvent.ReportSectionRequested::author);
  }
}
