package org.candour.engine.text;

import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.RetentionEvent;

/** Describes erasures in a case. */
record ErasureEntryFormatter(CaseNames names) {
  EntryText text(ErasureEvent event) {
    if (event instanceof ValuesErased valuesErased) {
      return EntryText.of("Personal information erased", erased(valuesErased));
    }
    return EntryText.GENERIC;
  }

  private String[] erased(ValuesErased valuesErased) {
    return valuesErased.erased().stream()
        .map(e -> erased(e.field()) + ", in entry " + e.place() + ".")
        .toArray(String[]::new);
  }

  /**
   * Labels an erased field. The reason field keeps its built-in label, even if the framework has a
   * question with that id.
   */
  private String erased(String field) {
    return field.equals(RetentionEvent.REASON)
        ? FrameworkNames.builtInLabel(field)
        : FrameworkNames.field(names.framework(), field);
  }
}
