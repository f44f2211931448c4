package org.candour.engine.family;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.framework.FactUse;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;

/** The details that can be recorded about a person. They are the same in every framework. */
public final class FamilyFields {
  public static final String NAME = "name";
  public static final String OTHER_NAMES = "also-known-as";
  public static final String RELATIONSHIP = "relationship";
  public static final String RELATED_TO = "related-to";
  public static final String SECOND_RELATIONSHIP = "second-relationship";
  public static final String SECOND_RELATED_TO = "second-related-to";
  public static final String BORN = "born";
  public static final String STATUS = "status";
  public static final String DIED_ON = "died-on";
  public static final String HOUSEHOLD = "household";
  public static final String ADDRESS = "address";
  public static final String SEX = "sex";
  public static final String ETHNICITY = "ethnicity";
  public static final String DISABILITY = "disability";
  public static final String NOTE = "note";
  public static final String DO_NOT_CONTACT = "do-not-contact";
  public static final String HIDE_ADDRESS = "hide-address";

  /** Asked with the family's details and with contact details. The latest answer applies. */
  public static final Field HIDE_ADDRESS_FIELD =
      field(
          HIDE_ADDRESS,
          "Would anyone be in danger if this address were known?",
          "",
          FieldKind.YES_NO);

  /** The {@link #STATUS} of a person who has died. */
  public static final String DIED = "died";

  /** The {@link #STATUS} of a baby whose {@link #BORN} is a due date. */
  public static final String UNBORN = "unborn";

  /** Asks only whether a person is unborn. */
  public static final Field UNBORN_FIELD =
      choice(STATUS, "Status", List.of(new Option(UNBORN, "Unborn")));

  /**
   * What is recorded about a first subject who is not yet born. A due date is not a fact of the
   * case, so that nothing reads it as a date of birth.
   */
  public static final List<Field> BEFORE_BIRTH =
      List.of(
          UNBORN_FIELD,
          field(
              BORN,
              "Due date",
              "Once the baby is born, add the date of birth to the case details",
              FieldKind.DAY));

  /** What an agency needs in order to find a person in its own records. */
  static final Set<String> IDENTIFYING =
      Set.of(
          NAME,
          OTHER_NAMES,
          RELATIONSHIP,
          RELATED_TO,
          SECOND_RELATIONSHIP,
          SECOND_RELATED_TO,
          BORN,
          STATUS,
          HOUSEHOLD,
          ADDRESS);

  /** The ethnic groups of the 2021 census of England and Wales. */
  private static final List<Option> ETHNIC_GROUPS =
      List.of(
          new Option("bangladeshi", "Asian: Bangladeshi"),
          new Option("chinese", "Asian: Chinese"),
          new Option("indian", "Asian: Indian"),
          new Option("pakistani", "Asian: Pakistani"),
          new Option("other-asian", "Asian: any other background"),
          new Option("african", "Black: African"),
          new Option("caribbean", "Black: Caribbean"),
          new Option("other-black", "Black: any other background"),
          new Option("white-and-asian", "Mixed: White and Asian"),
          new Option("white-and-black-african", "Mixed: White and Black African"),
          new Option("white-and-black-caribbean", "Mixed: White and Black Caribbean"),
          new Option("other-mixed", "Mixed: any other background"),
          new Option("white-british", "White British"),
          new Option("white-irish", "White Irish"),
          new Option("gypsy-or-irish-traveller", "White: Gypsy or Irish Traveller"),
          new Option("roma", "White: Roma"),
          new Option("other-white", "White: any other background"),
          new Option("arab", "Arab"),
          new Option("other", "Any other ethnic group"));

  private static final List<Option> RELATIONSHIPS =
      Arrays.stream(Relationship.values())
          .map(each -> new Option(each.id(), each.label()))
          .toList();

  private static final Field ALIASES =
      field(OTHER_NAMES, "Also known as", "Separate names with a semicolon", FieldKind.TEXT);

  private static final List<Field> COMMON =
      List.of(
          field(ADDRESS, "Address", "Include the postcode", FieldKind.TEXT),
          choice(SEX, "Sex", Arrays.stream(Sex.values()).map(Sex::option).toList()),
          choice(ETHNICITY, "Ethnicity", ETHNIC_GROUPS),
          field(DISABILITY, "Health or disability", "", FieldKind.TEXT),
          field(NOTE, "Note", "", FieldKind.TEXT));

  /** The details of the subject that a framework can ask for as facts. */
  private static final Map<String, Meaning> SUBJECT_FACTS =
      Map.of(
          OTHER_NAMES,
          Meaning.SUBJECT_OTHER_NAMES,
          ADDRESS,
          Meaning.SUBJECT_ADDRESS,
          SEX,
          Meaning.SUBJECT_SEX,
          ETHNICITY,
          Meaning.SUBJECT_ETHNICITY,
          DISABILITY,
          Meaning.SUBJECT_DISABILITY);

  private static final Field DATE_OF_DEATH =
      field(DIED_ON, "Date of death", "The year alone is enough", FieldKind.DAY);
  private static final Field NO_CONTACT =
      field(DO_NOT_CONTACT, "Do not contact", "", FieldKind.YES_NO);
  private static final List<Field> OF_SUBJECT =
      Stream.of(
              BEFORE_BIRTH, COMMON, List.of(ALIASES, DATE_OF_DEATH, NO_CONTACT, HIDE_ADDRESS_FIELD))
          .flatMap(List::stream)
          .toList();

  private FamilyFields() {}

  /** Returns every detail of the subject. Their name and date of birth are facts of the case. */
  public static List<Field> ofSubject() {
    return OF_SUBJECT;
  }

  /**
   * Returns the details of the subject that a case does not hold as facts. A fact that only other
   * types of review use replaces no detail, unless the case has an answer to it.
   */
  public static List<Field> ofSubject(Framework framework, List<ReviewType> types, Facts recorded) {
    List<Field> rivals =
        framework.facts().values().stream().filter(fact -> fact.meaning().isBuiltIn()).toList();
    if (rivals.isEmpty()) {
      return OF_SUBJECT;
    }
    Set<String> used = FactUse.usedBy(types, framework);
    Set<Meaning> held =
        rivals.stream()
            .filter(
                fact ->
                    used.contains(fact.id()) || !(recorded.of(fact.id()) instanceof Value.NotKnown))
            .map(Field::meaning)
            .collect(Collectors.toSet());
    return OF_SUBJECT.stream()
        .filter(
            field ->
                !held.contains(
                    field.equals(DATE_OF_DEATH)
                        ? Meaning.SUBJECT_DEATH
                        : SUBJECT_FACTS.getOrDefault(field.id(), Meaning.UNKNOWN)))
        .toList();
  }

  /** Returns the framework's fact that holds a detail of the subject, if it has one. */
  static Optional<Field> factFor(String detail, Framework framework) {
    return Optional.ofNullable(SUBJECT_FACTS.get(detail)).flatMap(framework::factMeaning);
  }

  /** Returns the detail that holds the same for a relative as a fact with this meaning. */
  public static Optional<String> detailFor(Meaning meaning) {
    return meaning == Meaning.SUBJECT_BIRTH
        ? Optional.of(BORN)
        : SUBJECT_FACTS.keySet().stream()
            .filter(id -> SUBJECT_FACTS.get(id) == meaning)
            .findFirst();
  }

  /**
   * Returns every detail of a relative.
   *
   * @param people those to whom the relative can be related
   */
  public static List<Field> ofRelative(List<Option> people) {
    List<Field> fields =
        new ArrayList<>(
            List.of(
                field(NAME, "Full name", "", FieldKind.TEXT),
                ALIASES,
                choice(RELATIONSHIP, "Relationship", RELATIONSHIPS),
                choice(RELATED_TO, "Relationship to", people),
                choice(SECOND_RELATIONSHIP, "Second relationship", RELATIONSHIPS),
                choice(SECOND_RELATED_TO, "Second relationship to", people),
                field(
                    BORN,
                    "Date of birth",
                    "The year alone is enough. For an unborn baby, enter the due date",
                    FieldKind.DAY),
                choice(
                    STATUS,
                    "Living, unborn or died",
                    List.of(
                        new Option("living", "Living"),
                        new Option(UNBORN, "Unborn"),
                        new Option(DIED, "Died"))),
                DATE_OF_DEATH,
                field(
                    HOUSEHOLD,
                    "In the same household",
                    "At the time of the incident",
                    FieldKind.YES_NO)));
    fields.addAll(COMMON);
    fields.add(NO_CONTACT);
    fields.add(HIDE_ADDRESS_FIELD);
    return List.copyOf(fields);
  }

  /** Returns the label of an ethnic group. */
  static String ethnicGroup(String id) {
    return Option.labelOf(ETHNIC_GROUPS, id);
  }

  private static Field field(String id, String label, String hint, FieldKind kind) {
    return new Field(
        id, label, Optional.of(hint).filter(text -> !text.isEmpty()), kind, List.of(), true);
  }

  private static Field choice(String id, String label, List<Option> options) {
    return new Field(id, label, Optional.empty(), FieldKind.CHOICE, options, true);
  }
}
