package org.candour.web.policy.drafts;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.common.store.policy.RevisionRow.Kind;
import org.candour.application.policy.DraftView;
import org.candour.config.edit.YamlLayout;
import org.candour.web.common.form.FormData;

/**
 * Prefills the approval form of a returned draft with the date and summary that it was last sent
 * with.
 */
final class ResubmissionDefaults {
  private ResubmissionDefaults() {}

  /**
   * Returns the previous values, or none if their date has arrived or the draft has been updated
   * since.
   */
  static FormData of(DraftView draft, LocalDate earliest) {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    Optional.of(draft)
        .filter(draftView -> !draftView.returned().isEmpty() && !isUpdatedSince(draftView))
        .flatMap(draftView -> text(draftView, "in force from"))
        .flatMap(ResubmissionDefaults::day)
        .filter(day -> !day.isBefore(earliest))
        .ifPresent(
            day -> {
              fields.putAll(startingOn(day).fields());
              fields.putSingle("summary", text(draft, "changes").orElse(""));
            });
    return new FormData(fields);
  }

  /** Returns a form with only the start date filled in. */
  static FormData startingOn(LocalDate day) {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    fields.putSingle("from-day", Integer.toString(day.getDayOfMonth()));
    fields.putSingle("from-month", Integer.toString(day.getMonthValue()));
    fields.putSingle("from-year", Integer.toString(day.getYear()));
    return new FormData(fields);
  }

  /**
   * Whether the draft was updated after it was sent. Its date and summary are then those of the
   * version that it was updated to.
   */
  private static boolean isUpdatedSince(DraftView draft) {
    return draft.revisions().stream()
        .map(RevisionRow::kind)
        .filter(kind -> kind == Kind.SENT || kind == Kind.UPDATED)
        .reduce((first, last) -> last)
        .filter(kind -> kind == Kind.UPDATED)
        .isPresent();
  }

  /** Parses an ISO date, or returns empty, because a draft may contain anything. */
  private static Optional<LocalDate> day(String written) {
    try {
      return Optional.of(LocalDate.parse(written));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> text(DraftView draft, String key) {
    return YamlLayout.of(draft.policy().text())
        .flatMap(yamlLayout -> yamlLayout.value(key))
        .map(Object::toString);
  }
}
