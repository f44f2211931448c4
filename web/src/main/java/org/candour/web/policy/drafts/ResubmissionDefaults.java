package org.candour.web.policy.drafts;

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
    if (draft.returned().isEmpty() || isUpdatedSince(draft)) {
      return FormData.empty();
    }
    Optional<LocalDate> from = text(draft, "in force from").flatMap(ResubmissionDefaults::day);
    if (from.isEmpty() || from.get().isBefore(earliest)) {
      return FormData.empty();
    }
    return FormData.empty()
        .with("from", from.get())
        .with("summary", text(draft, "changes").orElse(""));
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
