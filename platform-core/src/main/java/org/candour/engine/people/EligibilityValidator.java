package org.candour.engine.people;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Eligibility;
import org.candour.domain.body.Exclusion;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.engine.validation.ValidationResult;

/** Validates a person's eligibility for an appointment, from their declarations and other roles. */
record EligibilityValidator(Nomination nomination, ValidationResult result) {
  /** Checks that each declaration is a valid answer to a question that the framework asks. */
  void validateDeclarations() {
    nomination
        .declared()
        .values()
        .forEach(
            (id, value) -> {
              Field field = nomination.framework().appointmentQuestions().get(id);
              result.addViolation(
                  field == null
                      ? Optional.of(Reason.input(id, "The policy does not include that question."))
                      : field.validate(value));
            });
  }

  /**
   * Validates one set of eligibility requirements.
   *
   * @param roleName the role, such as "the post of reviewer"
   */
  void validate(Eligibility asked, Optional<Rule> rule, String roleName) {
    asked.questions().forEach(id -> requireAnswer(id, rule));
    asked.notIf().stream()
        .filter(exclusion -> !exclusion.deputiesOnly() || asDeputy())
        .forEach(exclusion -> checkExclusion(exclusion, exclusion.rule().or(() -> rule), roleName));
  }

  private boolean asDeputy() {
    return nomination.proposed().holding() instanceof Deputises;
  }

  private void requireAnswer(String id, Optional<Rule> rule) {
    if (nomination.declared().of(id) instanceof Value.NotKnown) {
      result.addViolation(unanswered(id, rule));
    }
  }

  private void checkExclusion(Exclusion exclusion, Optional<Rule> rule, String roleName) {
    if (exclusion instanceof Exclusion.WorksForOne worksForOne) {
      worksFor(worksForOne, rule, roleName);
    } else if (exclusion instanceof Exclusion.Declared declared) {
      validateDeclarations(declared, rule, roleName);
    }
  }

  private void validateDeclarations(
      Exclusion.Declared exclusion, Optional<Rule> rule, String roleName) {
    Finding finding = exclusion.when().evaluate(nomination.declared());
    if (finding.answer() == Answer.YES) {
      result.addViolation(
          AppointmentValidator.refusal(
              rule,
              "person",
              "This person is not eligible for "
                  + roleName
                  + ": "
                  + Sentence.and(finding.because(Answer.YES))
                  + ".",
              "Select a different person."));
    } else if (finding.answer() == Answer.NOT_KNOWN && !exclusion.optional()) {
      exclusion
          .when()
          .factIds()
          .distinct()
          .filter(id -> nomination.declared().of(id) instanceof Value.NotKnown)
          .forEach(id -> result.addViolation(unanswered(id, rule)));
    }
  }

  private Reason unanswered(String id, Optional<Rule> rule) {
    Field field = nomination.framework().appointmentQuestions().get(id);
    Reason reason =
        Reason.input(id, "“" + (field == null ? id : field.label()) + "” must be answered first.")
            .withRemedy("Answer it before you make the appointment.");
    return rule.map(reason::withRule).orElse(reason);
  }

  private void worksFor(Exclusion.WorksForOne worksForOne, Optional<Rule> rule, String roleName) {
    boolean works =
        worksForOne.tag().equals(Exclusion.WorksForOne.ANY_AGENCY)
            ? hasAgencyRole()
            : agencies()
                .anyMatch(
                    agency ->
                        nomination
                            .framework()
                            .register()
                            .tagsOf(agency)
                            .contains(worksForOne.tag()));
    if (works) {
      result.addViolation(
          AppointmentValidator.refusal(
              rule,
              "person",
              "This person is not eligible for "
                  + roleName
                  + ": they have a role with "
                  + worksForOne.label()
                  + ".",
              "Select a person who is independent of it."));
    }
  }

  /** Returns the agencies that the person acts for on the first day, plus the proposed one. */
  private Stream<String> agencies() {
    Appointment proposed = nomination.proposed();
    return Stream.concat(
        nomination.appointments().agenciesOf(proposed.person(), proposed.from()).stream(),
        Stream.of(proposed.agency()));
  }

  /** A place on the partnership's own list of reviewers does not make a person agency staff. */
  private boolean hasAgencyRole() {
    Appointment proposed = nomination.proposed();
    return Stream.concat(
            nomination.appointments().heldBy(proposed.person(), proposed.from()).stream(),
            Stream.of(proposed))
        .filter(held -> !held.agency().equals(Appointment.NO_AGENCY))
        .filter(held -> !nomination.framework().register().isOutsidePartnership(held.agency()))
        .anyMatch(held -> !nomination.framework().register().isPerReview(held.holding()));
  }
}
