package org.candour.application.cases.family;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.time.PartialDate;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SeenSubjects;

/**
 * One event in an agency's chronology.
 *
 * @param agency the id of the agency or named organisation; empty if no agency supplied it
 * @param field the question that it answers, which names the columns
 */
public record ChronologyEvent(
    String agency, String agencyName, Field field, Map<String, Value> cells) {
  private static final Pattern POSSESSIVE = Pattern.compile("['’]s\\b");

  private static final Set<String> STANDARD_COLUMNS =
      Set.of(
          Chronology.DAY,
          Chronology.TIME,
          Chronology.SOURCE,
          Chronology.EVENT,
          Chronology.MEANING,
          Chronology.SEEN,
          Chronology.KEY_EVENT);

  /** Returns the possible days, or empty if it is undated. */
  public Optional<PartialDate> day() {
    return Optional.ofNullable(cells.get(Chronology.DAY)).flatMap(Value::knownDay);
  }

  /** Returns the text of a column, or an empty string. */
  public String text(String column) {
    return Optional.ofNullable(cells.get(column)).map(Value::displayText).orElse("");
  }

  /** Returns whether any subject was seen, or empty if the agency did not say. */
  public Optional<Boolean> seen() {
    return cells.get(Chronology.SEEN) instanceof Value.YesNo answer
        ? Optional.of(answer.yes())
        : Optional.empty();
  }

  public String seenText(SeenSubjects subjects) {
    return seen()
        .map(stated -> subjects.worded(cells).get(Chronology.SEEN))
        .map(Value::displayText)
        .orElse("Not stated");
  }

  public boolean isKey() {
    return cells.get(Chronology.KEY_EVENT) instanceof Value.YesNo answer && answer.yes();
  }

  /** Returns the answers in the policy's own columns, each with its heading. */
  public List<String> comments() {
    return field.parts().stream()
        .map(GroupSubfield::field)
        .filter(column -> !STANDARD_COLUMNS.contains(column.id()) && cells.containsKey(column.id()))
        .map(
            column ->
                column.label() + (column.label().endsWith("?") ? " " : ": ") + text(column.id()))
        .toList();
  }

  /**
   * Returns what finds the ids of the members whose first name, or that of an alias, is a word in
   * an event's text.
   */
  public static Function<ChronologyEvent, List<String>> mentionsOf(Family family) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    for (FamilyMember member : family.members()) {
      names.put(
          member.id(),
          member.identity().names().stream()
              .map(name -> asWords(FamilyMember.shortForm(name)))
              .toList());
    }
    return event -> {
      String text = event.words();
      return names.entrySet().stream()
          .filter(member -> member.getValue().stream().anyMatch(text::contains))
          .map(Map.Entry::getKey)
          .toList();
    };
  }

  private String words() {
    return cells.values().stream()
        .filter(Value.Text.class::isInstance)
        .map(cell -> asWords(POSSESSIVE.matcher(cell.displayText()).replaceAll("")))
        .collect(Collectors.joining());
  }

  private static String asWords(String text) {
    return " " + SearchNormaliser.of(text) + " ";
  }
}
