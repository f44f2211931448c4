package org.candour.application.common.journal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.application.common.store.AppointmentRow;
import org.candour.application.common.store.StoredEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.Roster;

/**
 * Derives the appointment rows from a partnership's journal, so that the projection can be
 * verified.
 */
public final class ExpectedAppointmentRows {
  private ExpectedAppointmentRows() {}

  /** Returns the rows by id. Personal values are neither needed nor read. */
  public static Map<String, AppointmentRow> of(
      PartnershipId partnership, List<StoredEntry> journal) {
    return roster(partnership, journal).held().stream()
        .filter(status -> !status.awaitsAcceptance())
        .collect(Collectors.toMap(AppointmentStatus::id, AppointmentRowMapper::row, (a, b) -> b));
  }

  /** Returns the account of each person who has moved to a new one. */
  public static Map<PersonId, PersonId> accounts(
      PartnershipId partnership, List<StoredEntry> journal) {
    return roster(partnership, journal).accounts().byPerson();
  }

  private static Roster roster(PartnershipId partnership, List<StoredEntry> journal) {
    return PeopleEngine.roster(
        JournalReader.read(JournalSubject.ofPartnership(partnership.value()), journal, List.of()),
        Instant.MAX);
  }

  /** Describes a row, for reporting a mismatch. */
  public static String describe(AppointmentRow row) {
    String description =
        row.kind()
            + row.body().map(" "::concat).orElse("")
            + row.holding().map(" "::concat).orElse("");
    return "“"
        + description
        + "” of “"
        + row.person().value()
        + "” for “"
        + row.agency()
        + "” from "
        + row.from()
        + row.until().map(last -> " until " + last).orElse("")
        + row.left().map(at -> ", left " + at).orElse("")
        + (row.withdrawn() ? ", withdrawn" : "");
  }

  /** Describes each row, by id. */
  public static Map<String, String> describe(Map<String, AppointmentRow> rows) {
    Function<Map.Entry<String, AppointmentRow>, String> words = row -> describe(row.getValue());
    return rows.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, words));
  }
}
