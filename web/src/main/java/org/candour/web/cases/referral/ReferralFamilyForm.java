package org.candour.web.cases.referral;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.PartialDate;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.PersonWarnings;
import org.candour.engine.protections.RestrictedWords;
import org.candour.web.cases.HideAddressQuestion;
import org.candour.web.cases.family.FamilyQuestions;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.ParsedField;

/**
 * The family and household on a referral form. Each relative is described by their relationship to
 * a subject; the business unit can add further details later.
 */
record ReferralFamilyForm(Framework framework, ReviewType type, FormData submitted) {
  static final int SLOTS = 25;
  static final String SUBJECT = "subject-";

  /** The details that the form asks about each relative, by what they mean. */
  private static final Map<Meaning, String> DETAILS =
      Map.of(
          Meaning.NAME,
          FamilyFields.NAME,
          Meaning.RELATIONSHIP,
          FamilyFields.RELATIONSHIP,
          Meaning.BIRTH,
          FamilyFields.BORN,
          Meaning.LIVING,
          FamilyFields.STATUS,
          Meaning.IN_HOUSEHOLD,
          FamilyFields.HOUSEHOLD,
          Meaning.ADDRESS,
          FamilyFields.ADDRESS);

  private static final List<Field> RELATIVE_FIELDS =
      FamilyFields.ofRelative(List.of()).stream()
          .filter(
              field ->
                  DETAILS.containsValue(field.id())
                      || field.id().equals(FamilyFields.DIED_ON)
                      || field.id().equals(FamilyFields.DO_NOT_CONTACT))
          .toList();

  static String prefix(int number) {
    return Family.relativeId(number) + "-";
  }

  static Field detail(String id) {
    return RELATIVE_FIELDS.stream()
        .filter(field -> field.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  ReferralLinks links() {
    return new ReferralLinks(this);
  }

  private FormAnswers subject() {
    return FormAnswers.read(
        SUBJECT,
        HideAddressQuestion.without(FamilyFields.ofSubject(framework, List.of(type), Facts.none())),
        submitted);
  }

  boolean isSubjectUnborn() {
    return submitted.is(SUBJECT + FamilyFields.STATUS, FamilyFields.UNBORN);
  }

  /** Returns the first subject's details, with the due date that was typed as a date of birth. */
  private Map<String, Value> subjectDetails() {
    Map<String, Value> details = FamilyQuestions.known(subject().values());
    if (isSubjectUnborn()) {
      framework.facts().values().stream()
          .filter(fact -> fact.meaning() == Meaning.SUBJECT_BIRTH)
          .flatMap(
              fact ->
                  ParsedField.of(FormAnswers.FACT + fact.id(), fact, submitted).value().stream())
          .filter(due -> due.knownDay().isPresent())
          .findFirst()
          .ifPresent(due -> details.put(FamilyFields.BORN, due));
    }
    return details;
  }

  FormAnswers slot(int number) {
    FormAnswers read = FormAnswers.read(prefix(number), RELATIVE_FIELDS, submitted);
    return new FormAnswers(FamilyQuestions.known(read.values()), read.errors());
  }

  IntStream filledSlots() {
    return IntStream.rangeClosed(1, SLOTS)
        .filter(number -> !slot(number).values().isEmpty() || !slot(number).errors().isEmpty());
  }

  List<Map<String, Value>> relatives() {
    return filledSlots().mapToObj(links()::details).toList();
  }

  Optional<ReferralCommand.ReferredFamily> family() {
    return ReferralCommand.ReferredFamily.of(
        withTick(subjectDetails()),
        relatives().stream().map(ReferralFamilyForm::withTick).toList());
  }

  /**
   * The form's one tick says both that they must not be contacted and that it is not safe to say
   * where they live.
   */
  private static Map<String, Value> withTick(Map<String, Value> details) {
    Map<String, Value> both = new LinkedHashMap<>(details);
    if (PersonWarnings.needsAnswer(details)) {
      both.put(FamilyFields.HIDE_ADDRESS, new Value.YesNo(true));
    }
    return both;
  }

  /**
   * Whether a framework's question asks for a list of relatives with details that this form has.
   */
  static boolean canAnswer(Field question) {
    return question.meaning() == Meaning.FAMILY
        && question.parts().stream().allMatch(part -> source(part.field()).isPresent());
  }

  private static Optional<Field> source(Field part) {
    return RELATIVE_FIELDS.stream()
        .filter(field -> field.id().equals(DETAILS.get(part.meaningInFamily())))
        .filter(
            field ->
                part.kind() == FieldKind.TEXT
                    || (part.kind() == FieldKind.DAY && field.kind() == FieldKind.DAY))
        .findFirst();
  }

  /**
   * Answers the framework's question from the relatives or, if there are none, as it was posted.
   */
  FormAnswers answer(PathwayQuestion question) {
    Field field = question.field();
    FormAnswers posted = FormAnswers.read(FormAnswers.ANSWER, List.of(field), submitted);
    if (relatives().isEmpty()) {
      boolean missing =
          question.rule().isPresent() && posted.values().isEmpty() && posted.errors().isEmpty();
      return missing
          ? error(
              field,
              "Add a family or household member, or select “"
                  + field.none().orElse("Not known")
                  + "”")
          : posted;
    }
    Value ticked = posted.values().get(field.id());
    if (ticked instanceof Value.Nil || ticked instanceof Value.NotKnown) {
      String label = ticked instanceof Value.Nil ? field.none().orElse("") : "Not known";
      return error(
          field, "You have added a person and also selected “" + label + "”. Remove one of them");
    }
    List<Map<String, Value>> rows =
        filledSlots()
            .limit(field.maxRows())
            .mapToObj(number -> row(field, forPolicyList(number)))
            .toList();
    return new FormAnswers(Map.of(field.id(), new Value.Rows(rows)), List.of());
  }

  /**
   * An unsafe address is protected in the family's details, and others may live there too, so every
   * address is then marked as withheld.
   */
  private Map<String, Value> forPolicyList(int number) {
    Map<String, Value> details = links().described(number);
    if (submitted.fields().keySet().stream()
        .anyMatch(
            name -> name.endsWith(FamilyFields.DO_NOT_CONTACT) && submitted.is(name, "yes"))) {
      details.replace(FamilyFields.ADDRESS, new Value.Text(RestrictedWords.MARKER));
    }
    return details;
  }

  private static FormAnswers error(Field field, String message) {
    return new FormAnswers(
        Map.of(), List.of(FieldError.input(FormAnswers.ANSWER + field.id(), message)));
  }

  private static Map<String, Value> row(Field question, Map<String, Value> relative) {
    Map<String, Value> row = new LinkedHashMap<>();
    for (GroupSubfield subfield : question.parts()) {
      Field part = subfield.field();
      row.put(
          part.id(),
          source(part)
              .map(detail -> relative.get(detail.id()))
              .map(
                  value ->
                      part.kind() == FieldKind.TEXT
                          ? new Value.Text(
                              source(part)
                                  .orElseThrow()
                                  .displayText(value)
                                  .replaceAll("\\s*\\R\\s*", ", "))
                          : value)
              .filter(value -> part.validate(value).isEmpty())
              .orElseGet(Value.NotKnown::new));
    }
    return row;
  }

  /** The engine checks these too, but cannot say which person an error is about. */
  List<FieldError> errors(LocalDate today) {
    List<FieldError> errors = new ArrayList<>(subject().errors());
    errors.addAll(links().errors());
    deathError(SUBJECT, subject(), today).ifPresent(errors::add);
    filledSlots()
        .forEach(
            number -> {
              FamilyMember relative = new FamilyMember("", slot(number).values());
              errors.addAll(slot(number).errors());
              deathError(prefix(number), slot(number), today).ifPresent(errors::add);
              if (relative.name().isEmpty() && relative.links().isEmpty()) {
                errors.add(
                    FieldError.input(
                        prefix(number) + FamilyFields.NAME,
                        "Enter a name or select a relationship for this person"));
              }
              if (!relative.isUnborn()
                  && relative
                      .born()
                      .flatMap(Value::knownDay)
                      .filter(PartialDate.of(today)::isBefore)
                      .isPresent()) {
                errors.add(
                    FieldError.input(
                        prefix(number) + FamilyFields.BORN,
                        "The date of birth must be today or in the past. If it is a due date, select “Unborn”"));
              }
            });
    return errors;
  }

  private static Optional<FieldError> deathError(
      String prefix, FormAnswers person, LocalDate today) {
    return new FamilyMember("", person.values())
        .diedOn()
        .flatMap(Value::knownDay)
        .filter(PartialDate.of(today)::isBefore)
        .map(
            day ->
                FieldError.input(
                    prefix + FamilyFields.DIED_ON,
                    "The date of death must be today or in the past"));
  }
}
