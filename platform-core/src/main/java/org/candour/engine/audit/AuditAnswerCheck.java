package org.candour.engine.audit;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.form.Field;
import org.candour.domain.form.OpenQuestion;
import org.candour.domain.form.TextInput;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.AuditRules;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.engine.validation.ValidationResult;

/**
 * Checks the questions of an audit and the answers to them. A reason's field is the question's id.
 */
public record AuditAnswerCheck(Audit audit, ValidationResult result) {
  private static final int LONGEST_QUESTION = 1_000;
  private static final int LONGEST_ANSWER = 5_000;
  private static final int LONGEST_GRADE = 80;
  private static final int MOST_GRADES = 10;

  /** Replies that say neither what the records show nor that there are none. */
  private static final Set<String> EVASIVE =
      Set.of("", "notknown", "unknown", "dontknow", "donotknow", "notsure", "na", "nk", "tbc");

  public void checkQuestions(List<AuditQuestion> questions, List<String> grades) {
    if (questions.isEmpty() || questions.size() > Field.HIGHEST_MAX_ROWS) {
      refuse(
          "questions",
          "An audit must have between 1 and " + Field.HIGHEST_MAX_ROWS + " questions.");
    }
    Set<String> ids = new HashSet<>();
    Set<String> texts = new HashSet<>();
    for (int index = 0; index < questions.size(); index++) {
      AuditQuestion question = questions.get(index);
      if (question.text().isBlank() || TextInput.length(question.text()) > LONGEST_QUESTION) {
        refuse(
            "questions", "Question " + (index + 1) + " must have between 1 and 1,000 characters.");
      }
      if (!ids.add(question.id()) || !texts.add(question.text().toLowerCase(Locale.ROOT))) {
        refuse("questions", "Question " + (index + 1) + " repeats an earlier question.");
      }
    }
    for (AuditRules.Standard standard : audit.rules().compulsory()) {
      if (!questions.contains(standard.question())) {
        result.addViolation(
            Reason.input("questions", "Every audit must ask “" + standard.question().text() + "”.")
                .withRule(standard.rule().orElseThrow()));
      }
    }
    checkGrades(
        grades,
        questions.stream().anyMatch(question -> question.kind() == AuditQuestion.Kind.GRADED));
  }

  private void checkGrades(List<String> grades, boolean needed) {
    if ((needed && grades.size() < 2) || grades.size() > MOST_GRADES) {
      refuse("grades", "Enter between 2 and " + MOST_GRADES + " grades.");
    }
    if (grades.stream().anyMatch(grade -> grade.length() > LONGEST_GRADE)) {
      refuse("grades", "Each grade must be " + LONGEST_GRADE + " characters or fewer.");
    }
    if (Stream.concat(grades.stream(), Stream.of(AuditAnswer.NO_INFORMATION))
            .map(grade -> grade.toLowerCase(Locale.ROOT))
            .distinct()
            .count()
        <= grades.size()) {
      refuse(
          "grades",
          "Enter each grade once. “" + AuditAnswer.NO_INFORMATION + "” is always offered.");
    }
  }

  /** Every question needs an answer of its kind, or the statement that there is no information. */
  public void checkForm(Map<String, AuditAnswer> answers, Rule rule) {
    for (AuditQuestion question : audit.questions()) {
      AuditAnswer answer = answers.getOrDefault(question.id(), AuditAnswer.BLANK);
      checkLength(question, answer);
      problem(question, answer)
          .ifPresent(
              problem ->
                  result.addViolation(
                      Reason.input(question.id(), number(question) + problem).withRule(rule)));
    }
  }

  private Optional<String> problem(AuditQuestion question, AuditAnswer answer) {
    String orNothing = ", or select “" + AuditAnswer.NO_INFORMATION + "”.";
    if (answer.hasNoInformation()) {
      return Optional.empty();
    }
    if (answer.answer().isEmpty()) {
      return Optional.of(" has no answer. Answer it" + orNothing);
    }
    return Optional.ofNullable(
        switch (question.kind()) {
          case NUMERIC ->
              answer.number().isPresent()
                  ? null
                  : " needs a number. Enter one, like 12 or 87.5" + orNothing;
          case GRADED -> {
            if (!audit.grades().contains(answer.answer())) {
              yield " needs one of the grades: " + String.join(", ", audit.grades()) + ".";
            }
            yield !audit.rules().hasSubjects() && isEvasive(answer.evidence())
                ? " needs the evidence for your grade."
                : null;
          }
          case OPEN -> {
            if (OpenQuestion.isBareYesOrNo(answer.answer())) {
              yield " needs more than a yes or no. Enter the details.";
            }
            yield isEvasive(answer.answer())
                ? " cannot be left as not known. Say what your records show" + orNothing
                : null;
          }
        });
  }

  private static boolean isEvasive(String text) {
    return EVASIVE.contains(text.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", ""));
  }

  /** A moderated grade that differs from the organisation's own needs a reason. */
  public void checkModeration(Map<String, AuditAnswer> answers, Audit.Form own) {
    if (answers.isEmpty()) {
      refuse("answers", "Select a moderated grade for at least one question.");
    }
    for (AuditQuestion question : audit.questions()) {
      AuditAnswer moderated = answers.get(question.id());
      if (moderated == null) {
        continue;
      }
      checkLength(question, moderated);
      if (question.kind() != AuditQuestion.Kind.GRADED) {
        refuse(question.id(), number(question) + " is not graded, so it cannot be moderated.");
      } else if (!audit.grades().contains(moderated.answer())) {
        refuse(
            question.id(),
            number(question)
                + " needs one of the grades: "
                + String.join(", ", audit.grades())
                + ".");
      } else if (!moderated.answer().equals(own.to(question).answer())
          && moderated.evidence().isEmpty()) {
        refuse(
            question.id(),
            number(question) + " needs the reason for changing the organisation’s grade.");
      }
    }
  }

  private void checkLength(AuditQuestion question, AuditAnswer answer) {
    if (Stream.of(answer.answer(), answer.evidence(), answer.improvement())
        .anyMatch(text -> TextInput.length(text) > LONGEST_ANSWER)) {
      refuse(question.id(), number(question) + " must be answered in 5,000 characters or fewer.");
    }
  }

  private String number(AuditQuestion question) {
    return "Question " + (audit.questions().indexOf(question) + 1);
  }

  private void refuse(String field, String message) {
    result.addViolation(Reason.input(field, message));
  }
}
