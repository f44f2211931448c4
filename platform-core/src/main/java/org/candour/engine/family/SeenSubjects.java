package org.candour.engine.family;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;

/**
 * Reads and words who was seen in a chronology's entries, which hold member ids.
 *
 * @param labels by member id, the shortest name that tells each subject from the others
 * @param idsByName the subjects whom each normalised name could mean
 * @param several whether a plain yes could mean more than one person, counting anyone erased
 */
public record SeenSubjects(
    Map<String, String> labels, Map<String, Set<String>> idsByName, boolean several) {
  /** For a chronology outside a case, where only yes and no have a meaning. */
  public static final SeenSubjects NONE = of(List.of(), false);

  private static final String UNATTRIBUTED = "Yes (not known who)";
  private static final Value YES = new Value.YesNo(true);
  private static final Pattern SEPARATOR = Pattern.compile("(?i)[,;&+/]|\\band\\b");
  private static final Pattern FILLER = Pattern.compile("^(yes( |$))?(only )?|( only| seen)+$");

  public static SeenSubjects of(Family family, List<JournalEntry> history) {
    Family everyone = Family.includingRemoved(history);
    return of(
        family.subjects(),
        family.members().stream().filter(family::isAnySubject).count() > 1
            || recordedIn(history).anyMatch(id -> everyone.member(id).isEmpty()));
  }

  public static SeenSubjects of(List<FamilyMember> subjects, boolean several) {
    Map<String, Set<String>> idsByName = new HashMap<>();
    for (FamilyMember subject : subjects) {
      Stream.concat(names(subject), subject.identity().names().stream())
          .forEach(
              name ->
                  idsByName
                      .computeIfAbsent(SearchNormaliser.of(name), key -> new HashSet<>())
                      .add(subject.id()));
    }
    Map<String, String> labels = new LinkedHashMap<>();
    for (FamilyMember subject : subjects) {
      labels.put(
          subject.id(),
          names(subject)
              .filter(name -> Set.of(subject.id()).equals(idsByName.get(SearchNormaliser.of(name))))
              .findFirst()
              .orElse(subject.displayName()));
    }
    return new SeenSubjects(labels, idsByName, several);
  }

  private static Stream<String> names(FamilyMember subject) {
    String name =
        subject.name().orElse(subject.isUnborn() ? "the unborn baby" : "the unnamed subject");
    return Stream.of(
            subject.firstName().orElse(name),
            name,
            name + " (" + subject.birth().orElse("date of birth not known") + ")",
            name + " (" + subject.id() + ")")
        .map(text -> SEPARATOR.matcher(text).replaceAll(""));
  }

  private static Stream<String> recordedIn(List<JournalEntry> history) {
    return history.stream()
        .filter(JournalEntry::effective)
        .flatMap(
            entry ->
                entry.event() instanceof FamilyEvent.SubjectRecorded recorded
                    ? Stream.of(recorded.member())
                    : Stream.empty());
  }

  /** Refuses a sighting of anyone who has never been a subject. A draft may name a former one. */
  public static List<Reason> validate(Map<String, Value> answers, List<JournalEntry> journal) {
    List<Reason> reasons = new ArrayList<>();
    answers.forEach(
        (question, answer) -> {
          Set<String> unknown = new HashSet<>();
          if (answer.open() instanceof Value.Rows table) {
            table.rows().forEach(row -> unknown.addAll(Chronology.whoSeen(row)));
          }
          if (!unknown.isEmpty()) {
            Family.includingRemoved(journal)
                .subjects()
                .forEach(subject -> unknown.remove(subject.id()));
            recordedIn(journal).forEach(unknown::remove);
          }
          if (!unknown.isEmpty()) {
            reasons.add(
                Reason.input(question, "Only a subject of this case can be recorded as seen.")
                    .withRemedy("Give each subject’s member id in “" + Chronology.WHO_SEEN + "”."));
          }
        });
    return reasons;
  }

  /** Returns whether one subject was seen, or empty if the entry does not say. */
  public Optional<Boolean> saw(Map<String, Value> entry, String member) {
    if (isUnattributed(entry) || !(entry.get(Chronology.SEEN) instanceof Value.YesNo answer)) {
      return Optional.empty();
    }
    List<String> who = Chronology.whoSeen(entry);
    return Optional.of(answer.yes() && (who.isEmpty() || who.contains(member)));
  }

  /** Whether one of several subjects was seen, and it is not known which. */
  public boolean isUnattributed(Map<String, Value> entry) {
    return several && YES.equals(entry.get(Chronology.SEEN)) && Chronology.whoSeen(entry).isEmpty();
  }

  /** Returns an entry for display, with words such as "Mila only" in place of a yes. */
  public Map<String, Value> worded(Map<String, Value> entry) {
    List<String> who = Chronology.whoSeen(entry);
    Map<String, Value> shown = new HashMap<>(entry);
    shown.remove(Chronology.WHO_SEEN);
    if (isUnattributed(entry)) {
      shown.put(Chronology.SEEN, new Value.Text(UNATTRIBUTED));
    } else if (!who.isEmpty()) {
      List<String> names = new ArrayList<>(labelsOf(who));
      String only = names.size() < labels.size() ? " only" : "";
      if (names.size() < who.size()) {
        names.add(who.size() - names.size() == 1 ? "a former subject" : "former subjects");
      }
      shown.put(Chronology.SEEN, new Value.Text(Sentence.capitalise(Sentence.and(names)) + only));
    }
    return shown;
  }

  /** Returns a chronology for display, and any other answer as it is. */
  public Value worded(Field field, Value answer) {
    return field.kind() == FieldKind.CHRONOLOGY && answer.open() instanceof Value.Rows table
        ? new Value.Rows(table.rows().stream().map(this::worded).toList())
        : answer;
  }

  private List<String> labelsOf(Collection<String> ids) {
    return labels.entrySet().stream()
        .filter(label -> ids.contains(label.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  /**
   * Reads words such as "Mila only" or "both" as cells. Empty unless each name means one subject.
   */
  public Optional<Map<String, Value>> read(String text) {
    if (text.equalsIgnoreCase(UNATTRIBUTED)) {
      return Optional.of(Map.of(Chronology.SEEN, YES));
    }
    List<String> names = namesIn(text);
    Set<String> ids = new HashSet<>();
    if (names.equals(List.of("all")) || (names.equals(List.of("both")) && labels.size() == 2)) {
      ids.addAll(labels.keySet());
    } else if (names.stream().allMatch(name -> called(name).size() == 1)) {
      names.forEach(name -> ids.addAll(called(name)));
    }
    return ids.isEmpty() || text.contains("?")
        ? Optional.empty()
        : Optional.of(Chronology.sightingOf(ids));
  }

  /** Says what to write in place of words that {@link #read} does not accept. */
  public String question(String text) {
    return namesIn(text).stream()
        .map(this::called)
        .filter(ids -> ids.size() > 1)
        .findFirst()
        .map(
            ids ->
                "More than one subject has that name. Write “"
                    + String.join("” or “", labelsOf(ids))
                    + "”.")
        .orElseGet(this::instruction);
  }

  public String instruction() {
    return "Write who was seen ("
        + String.join(", ", labels.values())
        + "), or “all”, “no” or “not known”.";
  }

  private Set<String> called(String name) {
    return idsByName.getOrDefault(name, Set.of());
  }

  private static List<String> namesIn(String text) {
    return SEPARATOR
        .splitAsStream(text)
        .map(part -> FILLER.matcher(SearchNormaliser.of(part)).replaceAll(""))
        .filter(name -> !name.isEmpty())
        .toList();
  }
}
