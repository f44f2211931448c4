package org.candour.engine.protections;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent.ReportSectionSaved;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * An edit of text that was shown with words withheld. A marker that the editor leaves in keeps the
 * words behind it, so that allowing them later brings them back.
 *
 * @param fromEditor what the editor may not read
 * @param all what the case withholds from anyone, and so from everyone in a report
 */
public record MaskedEdit(RestrictedWords fromEditor, RestrictedWords all) {
  /** Why an edit is refused if the words behind its markers cannot be kept. */
  public static final Reason REFUSAL =
      Reason.integrity("text", "The words behind “" + RestrictedWords.MARKER + "” cannot be kept.")
          .withRemedy(
              "Leave each marker and the words next to it as they were, or delete the marker.");

  public static boolean hasMarker(JournalEvent event) {
    return textsOf(event.answers()).stream()
        .anyMatch(text -> text.contains(RestrictedWords.MARKER));
  }

  /** Returns edited texts with the words behind their markers. Empty if those cannot be kept. */
  public Optional<List<String>> restore(List<String> typed, List<String> stored) {
    List<RestrictedWords> both = List.of(fromEditor, all);
    return both.stream()
        .map(hidden -> new WithheldPassages(stored, hidden, typed))
        .max(Comparator.comparingInt(WithheldPassages::fit))
        .flatMap(passages -> passages.restored(both));
  }

  /** The same for an event that replaces answers in a journal. */
  public Optional<JournalEvent> restore(JournalEvent event, Journal journal) {
    Map<String, Value> answers = new HashMap<>(event.answers());
    for (String name : answers.keySet().stream().map(MaskedEdit::nameOf).distinct().toList()) {
      Map<String, Value> typed = named(name, event);
      Map<String, Value> stored =
          journal
              .active()
              .filter(replacedBy(event))
              .map(known -> named(name, known.event()))
              .filter(earlier -> !earlier.isEmpty())
              .reduce(new TreeMap<>(), (earlier, later) -> later);
      Optional<List<String>> restored = restore(textsOf(typed), textsOf(stored));
      if (restored.isEmpty()) {
        return Optional.empty();
      }
      Iterator<String> texts = restored.get().iterator();
      typed.forEach(
          (field, value) -> answers.put(field, AnswerText.rewrite(value, text -> texts.next())));
    }
    return Optional.of(event.withAnswers(answers));
  }

  private static Predicate<KnownEntry> replacedBy(JournalEvent event) {
    if (event instanceof Corrected correction) {
      return known -> known.sequence() == correction.sequence();
    }
    if (event instanceof ReportSectionSaved saved) {
      return known ->
          known.event() instanceof ReportSectionSaved earlier
              && earlier.review().equals(saved.review())
              && earlier.section().equals(saved.section());
    }
    if (event instanceof FamilyEvent.FamilyMemberChanged changed) {
      return known ->
          (known.event() instanceof FamilyEvent.FamilyMemberChanged earlier
                  && earlier.member().equals(changed.member()))
              || (known.event() instanceof FamilyEvent.RelativeAdded added
                  && added.member().equals(changed.member()));
    }
    return known -> false;
  }

  /** A section's recommendations are saved as one list, in which they can move. */
  private static String nameOf(String field) {
    return field.startsWith(ReportSectionSaved.RECOMMENDATION)
        ? ReportSectionSaved.RECOMMENDATION
        : field;
  }

  private static SortedMap<String, Value> named(String name, JournalEvent event) {
    return new TreeMap<>(
        event.answers().entrySet().stream()
            .filter(answer -> nameOf(answer.getKey()).equals(name))
            .collect(Collectors.toMap(Map.Entry::getKey, answer -> answer.getValue().open())));
  }

  private static List<String> textsOf(Map<String, Value> answers) {
    List<String> texts = new ArrayList<>();
    for (Value value : answers.values()) {
      AnswerText.rewrite(
          value,
          text -> {
            texts.add(text);
            return text;
          });
    }
    return texts;
  }
}
