package org.candour.web.matters;

import java.util.List;
import org.candour.application.request.Caller;
import org.candour.domain.pathway.ReviewType;
import org.candour.web.form.CommandOptionFields;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormData;
import org.candour.web.form.Question;

/** View model of the form that opens a matter. */
public record OpenMatterPage(
    String register,
    String type,
    String action,
    String back,
    List<Question> asks,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {
  static OpenMatterPage of(
      Caller caller, ReviewType type, FormData formData, List<FieldError> wrong) {
    String register = RegisterPage.url(caller, type.id());
    return new OpenMatterPage(
        type.matter().orElseThrow().register(),
        type.name(),
        register + "/open",
        register,
        type.referral().asks().stream()
            .map(question -> Question.of(question, formData, wrong))
            .toList(),
        CommandOptionFields.of(formData, wrong.stream().anyMatch(FieldError::yields), "", wrong),
        ErrorSummary.of(wrong));
  }
}
