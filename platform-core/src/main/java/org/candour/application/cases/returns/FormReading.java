package org.candour.application.cases.returns;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;

/**
 * What was read from an uploaded file.
 *
 * @param agency the agency that the form says it is from; may be empty
 * @param sender the name on the form; may be empty
 * @param response what was written for the type of return
 * @param answers one for each question; none if the file is not a form that can be read
 * @param unplaced text that answers no question, and so stays only in the file
 * @param notes what was assumed or left out, as sentences for the user
 */
public record FormReading(
    String agency,
    String sender,
    Optional<WrittenAnswer> response,
    List<WrittenAnswer> answers,
    Optional<WrittenChronology> chronology,
    List<String> unplaced,
    List<String> notes) {

  static FormReading nothing(String... notes) {
    return new FormReading(
        "", "", Optional.empty(), List.of(), Optional.empty(), List.of(), List.of(notes));
  }

  /** Whether the file itself is the whole return. */
  public boolean isFileOnly() {
    return answers.isEmpty() && chronology.isEmpty();
  }

  public List<WrittenChronology.Event> events() {
    return chronology.map(WrittenChronology::events).orElse(List.of());
  }

  /** Returns the answers and events that could be read, without repeated events. */
  public Map<String, Value> values() {
    Map<String, Value> values = new LinkedHashMap<>();
    answers.forEach(
        answer -> answer.value().ifPresent(value -> values.put(answer.field().id(), value)));
    chronology.ifPresent(
        table ->
            values.putAll(
                table.answer(
                    events().stream().filter(WrittenChronology.Event::isSuggested).toList())));
    return values;
  }
}
