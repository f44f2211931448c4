package org.candour.engine.cases;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SubjectFields;
import org.candour.engine.validation.ValidationResult;

/** Validates making a relative a further subject, changing their facts, and undoing it. */
record SubjectValidator(CaseContext context, Family family, ValidationResult result) {
  void validate(FamilyEvent event, FamilyMember member) {
    if (member.isSubject()) {
      refuse("The first subject cannot be changed here. Change the case details instead.");
    } else if (event instanceof FamilyEvent.SubjectWithdrawn) {
      if (!family.isAnySubject(member)) {
        refuse("This person is not a subject of the review.");
      }
    } else if (!family.isAnySubject(member) && family.subjects().size() >= Family.MAX_SUBJECTS) {
      refuse(
          "A case can have up to "
              + Family.MAX_SUBJECTS
              + " subjects. Make a separate referral for this person.");
    } else if (family.isAnySubject(member) && event.answers().isEmpty()) {
      refuse("This person is already a subject. Enter at least one answer to change.");
    } else {
      validateFacts(event, member);
    }
  }

  /** The case's own version applies, which may be older than the one in force. */
  private void validateFacts(FamilyEvent event, FamilyMember member) {
    List<ReviewStatus> reviews = context.assessment().reviews();
    Framework framework =
        reviews.stream()
            .reduce((earlier, later) -> later)
            .flatMap(review -> context.caseFile().frameworkOf(review))
            .orElse(context.framework());
    SubjectFields fields = new SubjectFields(framework);
    List<Reason> invalid =
        new TreeMap<>(event.answers())
            .entrySet().stream()
                .flatMap(
                    answer ->
                        validateAnswer(fields, answer.getKey(), answer.getValue(), member).stream())
                .toList();
    invalid.forEach(result::addViolation);
    if (!invalid.isEmpty()) {
      return;
    }
    Facts facts =
        fields.factsOf(
            member,
            family.after(event).furtherSubjects().getOrDefault(member.id(), Map.of()),
            context.assessment().facts());
    FactDateOrderValidator.validate(framework, facts, event.answers().keySet(), context, result);
    if (!family.isAnySubject(member)) {
      result.addViolation(
          SubjectFields.refusal(reviews.stream().map(ReviewStatus::type).toList(), facts));
    }
  }

  private Optional<Reason> validateAnswer(
      SubjectFields fields, String id, Value value, FamilyMember member) {
    Optional<Field> field = fields.all().stream().filter(fact -> fact.id().equals(id)).findFirst();
    if (field.isEmpty()) {
      return Optional.of(
          Reason.input(id, "“" + id + "” is not recorded separately for each subject.")
              .withRemedy("Change their family details, or the case details."));
    }
    if (member.hasDied()
        && field.get().meaning() == Meaning.SUBJECT_DIED
        && fields.framework().meanings().isNo(id, value)) {
      return Optional.of(
          Reason.input(id, "This person’s family details say that they died.")
              .withRemedy("If that is wrong, change those details first."));
    }
    return field
        .get()
        .validate(value)
        .or(() -> field.get().validateNotInFuture(value, context.proposal().now()));
  }

  private void refuse(String message) {
    result.addViolation(Reason.input("member", message));
  }
}
