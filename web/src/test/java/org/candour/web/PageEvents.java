package org.candour.web;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;

/** Builds the events and answers that many tests record. */
public final class PageEvents {
  private PageEvents() {}

  /** A step that was done without an agency or any answer. */
  public static ProgressEvent.StepDone stepDone(String review, String step) {
    return new ProgressEvent.StepDone(review, step, Optional.empty(), Optional.empty(), Map.of());
  }

  public static FamilyEvent.RelativeAdded relativeAdded(String id, String name) {
    return new FamilyEvent.RelativeAdded(id, Map.of("name", new Value.Text(name)));
  }

  public static Value day(String isoDate) {
    return new Value.Moment(new OnDate(LocalDate.parse(isoDate)));
  }

  /** Appends an act to a partnership's journal, without asking the engine. */
  public static void append(
      List<JournalEntry> journal, PersonId by, int version, JournalEvent event, boolean counts) {
    Instant now = CasePageFixture.NOW;
    EntryMetadata metadata =
        new EntryMetadata(
            new AtInstant(now), now, new Actor(by, "Manager"), EntryBasis.ACT, version, 1);
    journal.add(
        new JournalEntry(
            JournalSubject.ofPartnership("p"),
            journal.size() + 1L,
            metadata,
            event,
            new Verdict(counts, List.of(), Map.of())));
  }
}
