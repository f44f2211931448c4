package org.candour.web.cases.matters;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.ReportPeriod;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/** View model of the form that opens a matter. */
public record OpenMatterPage(
    String register,
    String type,
    String action,
    String back,
    List<Question> questions,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {
  /**
   * Returns the form of a report on a period, with its title and period filled in, or an empty one.
   */
  static FormData prefilled(ReviewType type, String periodId) {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    PeriodReportTemplate.of(type)
        .flatMap(report -> ReportPeriod.parse(periodId, report.yearBegins(), report.months()))
        .ifPresent(
            period -> {
              String date = FormAnswers.ANSWER + PeriodReportTemplate.PERIOD_DATE;
              fields.putSingle(
                  FormAnswers.ANSWER + MatterType.TITLE, type.name() + ", " + period.label());
              fields.putSingle(date + "-day", "1");
              fields.putSingle(date + "-month", String.valueOf(period.start().getMonthValue()));
              fields.putSingle(date + "-year", String.valueOf(period.start().getYear()));
            });
    return new FormData(fields);
  }

  static OpenMatterPage of(
      Caller caller, ReviewType type, FormData formData, List<FieldError> errors) {
    String register = RegisterPage.url(caller, type.id());
    return new OpenMatterPage(
        type.matter().orElseThrow().register(),
        type.name(),
        register + "/open",
        register,
        type.referral().questions().stream()
            .map(question -> Question.of(question, formData, errors))
            .toList(),
        CommandOptionFields.of(
            formData, errors.stream().anyMatch(FieldError::overridable), "", errors),
        ErrorSummary.of(errors));
  }
}
