package org.candour.web.records.erasure;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.text.FormattedEntry;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.EntryErasurePolicy;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.records.erasure.ErasureForm.Answer;

/** Determines which answers of a case can be erased, and builds the erasure form. */
record CaseErasure(CaseView view, Caller caller) {
  /**
   * The fields that are specific to their entry, so that the same field in another entry is
   * unrelated.
   */
  private static final Set<String> ENTRY_SPECIFIC_FIELDS = Set.of("reason", AttachedFile.NAME);

  /**
   * Returns the form, or empty if the entry does not exist or has nothing that the caller may
   * erase.
   */
  Optional<ErasureForm> form(long sequence, FormData formData) {
    return view.history().stream()
        .filter(e -> e.sequence() == sequence)
        .filter(e -> EntryErasurePolicy.canErase(caller, e))
        .map(e -> new ErasureForm(subject(e), all(e), formData))
        .findFirst();
  }

  private ErasureForm.Subject subject(JournalEntry entry) {
    String base = CaseHeader.url(caller, view.reference());
    return new ErasureForm.Subject(
        CaseHeader.name(view),
        entry.sequence(),
        view.formatter().title(entry),
        "Entry " + entry.sequence() + ", " + FormattedEntry.when(entry),
        "The answer will be treated as not known. Deadlines counted from it may be"
            + " removed, but decisions will not change.",
        "If an answer is wrong, correct it instead.",
        base + Urls.of("history", Long.toString(entry.sequence()), "erase"),
        base + "/history",
        view.tag());
  }

  private Stream<Answer> answers(JournalEntry entry) {
    return view.formatter().fields(entry).stream()
        .filter(field -> EntryErasurePolicy.isErasable(entry.event().answers().get(field.id())))
        .filter(field -> !field.id().equals(AttachedFile.HASH)) // The hash is erased with its file.
        .map(
            field ->
                new Answer(
                    entry.sequence(),
                    field.id(),
                    field.label(),
                    field.displayText(
                        entry.event().answers().getOrDefault(field.id(), new Value.Nil()))));
  }

  private List<Answer> all(JournalEntry entry) {
    List<Answer> here = answers(entry).toList();
    Set<String> fields = here.stream().map(Answer::field).collect(Collectors.toSet());
    Stream<Answer> elsewhere =
        view.history().stream()
            .filter(e -> e.sequence() != entry.sequence())
            .flatMap(this::answers)
            .filter(a -> fields.contains(a.field()) && !ENTRY_SPECIFIC_FIELDS.contains(a.field()));
    return Stream.concat(here.stream(), elsewhere).toList();
  }
}
