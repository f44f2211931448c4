package org.candour.web.cases.referral;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SubjectFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;

/** The part of a referral that makes some of the people it lists subjects too. */
record ReferralSubjectsForm(ReferralFamilyForm family, ReviewType type, Facts ofCase) {
  static String checkbox(int number) {
    return ReferralFamilyForm.prefix(number) + "subject";
  }

  static String prefix(int number) {
    return ReferralFamilyForm.prefix(number) + FormAnswers.FACT;
  }

  private SubjectFields subjectFields() {
    return new SubjectFields(family.framework());
  }

  List<Field> fields() {
    return subjectFields().askedAtReferral(type).stream()
        .filter(SubjectFields::isAskedOfEach)
        .toList();
  }

  private FormAnswers answers(int number) {
    return FormAnswers.read(prefix(number), fields(), family.submitted());
  }

  boolean isSubject(int number) {
    return family.submitted().is(checkbox(number), "yes");
  }

  /** Returns each subject's answers by their index among the relatives. */
  Map<Integer, Map<String, Value>> subjects() {
    int[] slots = family.filledSlots().toArray();
    Map<Integer, Map<String, Value>> subjects = new TreeMap<>();
    for (int index = 0; index < slots.length; index++) {
      if (isSubject(slots[index])) {
        subjects.put(index, SubjectFields.withOwnDate(fields(), answers(slots[index]).values()));
      }
    }
    return subjects;
  }

  /** Returns the facts of the referral, with those of every subject. */
  Facts facts() {
    return subjectFields().ofReferral(ofCase, family.relatives(), subjects());
  }

  /** The engine checks these too, but cannot say which person an error is about. */
  List<FieldError> errors(Instant now) {
    List<FieldError> errors = new ArrayList<>();
    IntStream.rangeClosed(1, ReferralFamilyForm.SLOTS)
        .filter(this::isSubject)
        .forEach(number -> errors.addAll(errors(number, now)));
    return errors;
  }

  private List<FieldError> errors(int number, Instant now) {
    if (family.slot(number).values().isEmpty()) {
      return List.of(
          FieldError.input(
              ReferralFamilyForm.prefix(number) + FamilyFields.NAME,
              "Enter a name or select a relationship for this person"));
    }
    FormAnswers answers = answers(number);
    List<FieldError> errors = new ArrayList<>(answers.errors());
    Facts own = new Facts(answers.values());
    for (Field field : fields()) {
      field
          .validateNotInFuture(own.of(field.id()), now)
          .ifPresent(reason -> errors.add(FieldError.of(reason, prefix(number) + field.id())));
    }
    Facts facts =
        subjectFields()
            .factsOf(
                new FamilyMember("", family.slot(number).values()),
                SubjectFields.withOwnDate(fields(), answers.values()),
                ofCase);
    SubjectFields.refusal(List.of(type), facts)
        .ifPresent(reason -> errors.add(FieldError.of(reason, checkbox(number))));
    return errors;
  }
}
