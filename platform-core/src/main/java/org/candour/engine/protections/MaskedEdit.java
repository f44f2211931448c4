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
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent.ReportSectionSaved;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.Journal;

/**
 * An edit of text that was shown with words withheld. A marker that the editor leaves in keeps the
 * words behind it, so that allowing them later brings them back.
 *
 * <p>The words are taken from the earlier entry that {@link ReplacedEntries} finds. {@code
 * DisclosureGate} then checks only the words that the editor typed.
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

  /**
   * An edited text with its words back.
   *
   * @param typed the same with spaces in place of those words
   */
  public record Text(String whole, String typed) {}

  /** An event with its words back, and its texts. */
  public record Restored(JournalEvent event, List<Text> texts) {}

  public static boolean hasMarker(JournalEvent event) {
    return textsOf(event.answers()).stream()
        .anyMatch(text -> text.contains(RestrictedWords.MARKER));
  }

  /** Returns edited texts with the words behind their markers. Empty if those cannot be kept. */
  public Optional<List<Text>> restore(List<String> typed, List<String> stored) {
    List<RestrictedWords> both = List.of(fromEditor, all);
    return both.stream()
        .map(hidden -> new WithheldPassages(stored, hidden, typed))
        .max(Comparator.comparingInt(WithheldPassages::fit))
        .flatMap(passages -> passages.restored(both));
  }

  /** The same for an event that replaces answers in a journal. */
  public Optional<Restored> restore(JournalEvent event, Journal journal) {
    List<Text> edited = new ArrayList<>();
    Map<String, Value> answers = new HashMap<>(event.answers());
    for (String name : answers.keySet().stream().map(MaskedEdit::nameOf).distinct().toList()) {
      Map<String, Value> typed = named(name, event);
      Map<String, Value> stored =
          ReplacedEntries.by(event, journal)
              .map(known -> named(name, known.event()))
              .filter(earlier -> !earlier.isEmpty())
              .reduce(new TreeMap<>(), (earlier, later) -> later);
      Optional<List<Text>> restored = restore(textsOf(typed), textsOf(stored));
      if (restored.isEmpty()) {
        return Optional.empty();
      }
      edited.addAll(restored.get());
      Iterator<Text> texts = restored.get().iterator();
      typed.forEach(
          (field, value) ->
              answers.put(field, AnswerText.rewrite(value, text -> texts.next().whole())));
    }
    return Optional.of(new Restored(event.withAnswers(answers), edited));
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
