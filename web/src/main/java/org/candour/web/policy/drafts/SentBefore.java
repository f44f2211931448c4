package org.candour.web.policy.drafts;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.casework.policy.DraftView;
import org.candour.casework.store.policy.RevisionRow;
import org.candour.casework.store.policy.RevisionRow.Kind;
import org.candour.config.edit.Layout;
import org.candour.web.form.Submitted;

/**
 * Prefills the approval form of a returned draft with the date and summary that it was last sent
 * with.
 */
final class SentBefore {
  private SentBefore() {}

  /**
   * Returns the previous values, or none if their date has arrived or the draft has been updated
   * since.
   */
  static Submitted of(DraftView draft, LocalDate tomorrow) {
    MultivaluedMap<String, String> said = new MultivaluedHashMap<>();
    Optional.of(draft)
        .filter(its -> !its.returned().isEmpty() && !isUpdatedSince(its))
        .flatMap(its -> text(its, "in force from"))
        .flatMap(SentBefore::day)
        .filter(day -> !day.isBefore(tomorrow))
        .ifPresent(
            day -> {
              said.putSingle("from-day", Integer.toString(day.getDayOfMonth()));
              said.putSingle("from-month", Integer.toString(day.getMonthValue()));
              said.putSingle("from-year", Integer.toString(day.getYear()));
              said.putSingle("summary", text(draft, "changes").orElse(""));
            });
    return new Submitted(said);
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
    return Layout.of(draft.policy().text()).flatMap(its -> its.value(key)).map(Object::toString);
  }
}
