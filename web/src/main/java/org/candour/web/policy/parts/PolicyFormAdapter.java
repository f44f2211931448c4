package org.candour.web.policy.parts;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormSubmission;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;

/**
 * Adapts a submitted form for the policy editor. A date has three fields in the form and one value
 * in the policy.
 */
public record PolicyFormAdapter(FormData formData) implements PolicyFormSubmission {
  private static final Pattern DAY = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");
  private static final String DAY_SUFFIX = "-day";

  @Override
  public List<String> all(String name) {
    return formData.fields().containsKey(name + DAY_SUFFIX)
        ? date(name).find(formData).stream().map(PolicyFormAdapter::toIsoDate).toList()
        : formData.all(name);
  }

  private static Control<EventTime> date(String name) {
    return Control.dateTime(name, "The date");
  }

  private static String toIsoDate(EventTime when) {
    return when instanceof OnDate on ? on.day().toString() : "";
  }

  /** Returns an error for each invalid date. */
  List<PolicyFieldError> dateErrors() {
    List<PolicyFieldError> errors = new ArrayList<>();
    for (String field : formData.fields().keySet()) {
      if (field.endsWith(DAY_SUFFIX)) {
        String name = field.substring(0, field.length() - DAY_SUFFIX.length());
        date(name)
            .error(formData)
            .ifPresent(error -> errors.add(new PolicyFieldError(name, error.reason().message())));
      }
    }
    return errors;
  }

  /** Converts a section's current values to initial form data. */
  public static FormData initialFormData(Map<String, List<String>> shown) {
    FormData data = FormData.empty();
    for (Map.Entry<String, List<String>> field : shown.entrySet()) {
      List<String> values = field.getValue();
      data = data.with(field.getKey(), values);
      if (values.size() == 1 && DAY.matcher(values.get(0)).matches()) {
        data = data.with(field.getKey(), LocalDate.parse(values.get(0)));
      }
    }
    return data;
  }
}
