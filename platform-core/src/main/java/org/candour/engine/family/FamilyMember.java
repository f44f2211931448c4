package org.candour.engine.family;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.Age;
import org.candour.domain.time.PartialDate;

/**
 * The subject of a case, or a person in their family or household.
 *
 * @param details the known details by {@link FamilyFields} id; unknown and erased ones are dropped
 */
public record FamilyMember(String id, Map<String, Value> details, boolean nameErased) {
  private static final int ADULT_AGE = 18;
  private static final Set<String> TITLES =
      Set.of("mr", "mrs", "ms", "miss", "mx", "dr", "adult", "baby", "child");

  /** A relationship to another member. */
  public record Link(Relationship relationship, String to) {}

  public FamilyMember {
    Map<String, Value> known = new HashMap<>();
    details.forEach(
        (detail, value) -> {
          if (isKnown(value.open())) {
            known.put(detail, value.open());
          }
        });
    details = Map.copyOf(known);
  }

  /** Creates a member from their details as recorded. */
  public FamilyMember(String id, Map<String, Value> details) {
    this(id, details, new Facts(details).of(FamilyFields.NAME).open() instanceof Value.Erased);
  }

  private static boolean isKnown(Value value) {
    return !(value instanceof Value.NotKnown || value instanceof Value.Erased)
        && !value.displayText().isBlank();
  }

  /** Returns a copy with these details added, replaced or cleared. */
  public FamilyMember with(Map<String, Value> changes) {
    Map<String, Value> all = new HashMap<>(details);
    all.putAll(changes);
    return changes.containsKey(FamilyFields.NAME)
        ? new FamilyMember(id, all)
        : new FamilyMember(id, all, nameErased);
  }

  public boolean isSubject() {
    return id.equals(Family.SUBJECT);
  }

  public Optional<String> name() {
    return text(FamilyFields.NAME);
  }

  /** Returns the name, or a description if it is not known. */
  public String displayName() {
    String unnamed = nameErased ? "Name erased" : "Name not known";
    return name().orElse(isUnborn() ? "Unborn baby" : unnamed);
  }

  /** Returns the first name, or the whole of a name such as "Mrs Reed" or "Child Rowan". */
  public Optional<String> firstName() {
    return name().map(FamilyMember::shortForm);
  }

  /** Returns what a person with this name is called in running text. */
  public static String shortForm(String name) {
    String first = name.split("\\s+", 2)[0];
    return TITLES.contains(SearchNormaliser.of(first)) ? name : first;
  }

  public Optional<String> otherNames() {
    return text(FamilyFields.OTHER_NAMES);
  }

  /** Returns the full or partial date of birth, or the due date of an unborn baby. */
  public Optional<Value> born() {
    return Optional.ofNullable(details.get(FamilyFields.BORN));
  }

  /** Returns text such as "born 2 May 2019", or "due 4 June 2026" for an unborn baby. */
  public Optional<String> birth() {
    return born().map(day -> (isUnborn() ? "due " : "born ") + day.displayText());
  }

  /** Returns what goes under "Date of birth": the date, after "Due" for an unborn baby. */
  public Optional<String> birthDate(Function<Value, String> format) {
    return born().map(day -> (isUnborn() ? "Due " : "") + format.apply(day));
  }

  /** Returns the questions about them, with an unborn baby's date labelled as a due date. */
  public List<Field> labelled(List<Field> details) {
    return details.stream()
        .map(
            field ->
                isUnborn() && field.id().equals(FamilyFields.BORN)
                    ? field.withLabel("Due date")
                    : field)
        .toList();
  }

  public Optional<Value> diedOn() {
    return Optional.ofNullable(details.get(FamilyFields.DIED_ON));
  }

  public boolean hasDied() {
    return text(FamilyFields.STATUS).equals(Optional.of(FamilyFields.DIED)) || diedOn().isPresent();
  }

  public boolean isUnborn() {
    return text(FamilyFields.STATUS).equals(Optional.of(FamilyFields.UNBORN));
  }

  /**
   * Returns the age on a day, or at death: in years, or for a baby in days, weeks or months, such
   * as "7 weeks". It is empty for an unborn baby, and starts with "c." if a partial date leaves it
   * uncertain.
   */
  public Optional<String> ageOn(LocalDate day) {
    if (isUnborn() || (hasDied() && diedOn().isEmpty())) {
      return Optional.empty();
    }
    PartialDate until = diedOn().flatMap(Value::knownDay).orElse(PartialDate.of(day));
    return born()
        .flatMap(Value::knownDay)
        .flatMap(
            born -> {
              Optional<String> oldest = age(until.last(), born.first());
              boolean certain = oldest.equals(age(until.first(), born.last()));
              return oldest.map(age -> (certain ? "" : "c.") + age);
            });
  }

  /** Whether they may be under 18 on a day; empty if their date of birth is not known. */
  public Optional<Boolean> isChildOn(LocalDate day) {
    return born()
        .flatMap(Value::knownDay)
        .map(born -> born.last().isAfter(day.minusYears(ADULT_AGE)));
  }

  /** Returns the age with its unit as one letter, such as "7w", to fit a genogram's symbol. */
  public Optional<String> shortAgeOn(LocalDate day) {
    return ageOn(day).map(age -> age.replaceFirst(" (\\w)\\w*$", "$1"));
  }

  private static Optional<String> age(LocalDate day, LocalDate born) {
    return Age.on(day, born)
        .map(age -> age.isUnder(1) ? babyAge(day, born) : Integer.toString(age.years()));
  }

  private static String babyAge(LocalDate day, LocalDate born) {
    int months = (int) ChronoUnit.MONTHS.between(born, day);
    int days = (int) ChronoUnit.DAYS.between(born, day);
    if (months >= 3) {
      return Plural.count(months, "month");
    }
    return days < 7 ? Plural.count(days, "day") : Plural.count(days / 7, "week");
  }

  /** Returns the recorded sex, or the one that a relationship such as "mother" implies. */
  public Optional<Sex> sex() {
    return text(FamilyFields.SEX)
        .flatMap(Sex::of)
        .or(() -> links().stream().flatMap(link -> link.relationship().sex().stream()).findFirst());
  }

  public Optional<String> ethnicity() {
    return text(FamilyFields.ETHNICITY).map(FamilyFields::ethnicGroup);
  }

  public Optional<String> disability() {
    return text(FamilyFields.DISABILITY);
  }

  public Optional<String> address() {
    return text(FamilyFields.ADDRESS);
  }

  public Optional<String> note() {
    return text(FamilyFields.NOTE);
  }

  /** Whether they are recorded as living with the subject. */
  public boolean inHousehold() {
    return isSubject() || answered(FamilyFields.HOUSEHOLD, true);
  }

  /** Whether they are recorded as not living with the subject. */
  public boolean livesElsewhere() {
    return !hasDied() && answered(FamilyFields.HOUSEHOLD, false);
  }

  public boolean doNotContact() {
    return answered(FamilyFields.DO_NOT_CONTACT, true);
  }

  /** Whether their address is hidden, and is not among these details. */
  public boolean isAddressWithheld() {
    return address().isEmpty() && answered(FamilyFields.HIDE_ADDRESS, true);
  }

  /** Returns their relationships. One that names no other person is to the subject. */
  public List<Link> links() {
    return Stream.of(
            link(FamilyFields.RELATIONSHIP, FamilyFields.RELATED_TO),
            link(FamilyFields.SECOND_RELATIONSHIP, FamilyFields.SECOND_RELATED_TO))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the relationships that name the other person. */
  List<Link> statedLinks() {
    return Stream.of(
            link(FamilyFields.RELATIONSHIP, FamilyFields.RELATED_TO)
                .filter(link -> details.containsKey(FamilyFields.RELATED_TO)),
            link(FamilyFields.SECOND_RELATIONSHIP, FamilyFields.SECOND_RELATED_TO)
                .filter(link -> details.containsKey(FamilyFields.SECOND_RELATED_TO)))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the details that would name the subject in each relationship that names nobody. */
  Map<String, Value> unstatedLinks() {
    Map<String, Value> links = new HashMap<>();
    link(FamilyFields.RELATIONSHIP, FamilyFields.RELATED_TO)
        .ifPresent(link -> links.put(FamilyFields.RELATED_TO, new Value.Choice(link.to())));
    link(FamilyFields.SECOND_RELATIONSHIP, FamilyFields.SECOND_RELATED_TO)
        .ifPresent(link -> links.put(FamilyFields.SECOND_RELATED_TO, new Value.Choice(link.to())));
    links.keySet().removeAll(details.keySet());
    return links;
  }

  /** Returns the names and date of birth, for search and for matching people across cases. */
  public CaseSubject identity() {
    Stream<String> aliases = otherNames().stream().flatMap(all -> Arrays.stream(all.split(";")));
    return new CaseSubject(
        Stream.concat(name().stream(), aliases)
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .toList(),
        born().filter(day -> !isUnborn()).map(Value::displayText));
  }

  private Optional<Link> link(String relationship, String to) {
    return text(relationship)
        .flatMap(Relationship::of)
        .map(found -> new Link(found, text(to).orElse(Family.SUBJECT)));
  }

  private boolean answered(String detail, boolean yes) {
    return details.get(detail) instanceof Value.YesNo answer && answer.yes() == yes;
  }

  private Optional<String> text(String detail) {
    return Optional.ofNullable(details.get(detail)).map(value -> value.displayText().strip());
  }
}
