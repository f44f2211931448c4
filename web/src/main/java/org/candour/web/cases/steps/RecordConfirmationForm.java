package org.candour.web.cases.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.domain.journal.CorrectionEvent.RecordAnswered.Answer;
import org.candour.domain.rule.Reason;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** A user's confirmation or dispute of an entry that is based on a meeting. */
record RecordConfirmationForm(long sequence, FormData formData) {
  static final String ANSWER = "answer";
  static final String TEXT = "text";

  /** The available answers. A user who confirms the record chooses that it is right. */
  static final List<Answer> ANSWERS =
      List.of(Answer.RIGHT, Answer.NOT_THERE, Answer.VOTED_OTHERWISE);

  static String code(Answer answer) {
    return answer.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private Stream<Answer> chosen() {
    return ANSWERS.stream().filter(answer -> formData.is(ANSWER, code(answer)));
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (chosen().findAny().isEmpty()) {
      errors.add(FieldError.input(ANSWER, "Choose whether it is right"));
    }
    errors.addAll(CommandOptionFields.checkLength(TEXT, formData));
    return errors;
  }

  FieldError errors(Reason reason) {
    return FieldError.of(reason, ANSWER);
  }

  /** Builds the command. Call only if the form is valid. */
  CaseCommand command() {
    return new CorrectionCommand.AnswerRecord(
        sequence,
        chosen().findFirst().orElseThrow(),
        Optional.of(formData.text(TEXT)).filter(text -> !text.isEmpty()));
  }
}
