package org.candour.web.cases.underway;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.common.imports.CellDateParser;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.time.EventTime;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.QuestionControls;

/** Controls that take an answer in one box, so that a table of dates can be typed quickly. */
record LineControls(LocalDate today) {

  Control<LocalDate> day(String name, String label) {
    return Control.text(name)
        .parse(
            text -> date(text, false).flatMap(Value::moment).map(EventTime::day),
            "“" + label + "” must be a real date, like 26/8/2026");
  }

  Control<Value> answer(String name, Field field) {
    if (!field.kind().isDate()) {
      return QuestionControls.answer(name, field);
    }
    return Control.text(name)
        .parse(
            text ->
                date(text, field.kind() == FieldKind.MOMENT)
                    .filter(value -> field.validate(value).isEmpty()),
            "“" + field.label() + "” must be a real date, like 26/8/2026");
  }

  static String format(LocalDate day) {
    return day.getDayOfMonth() + "/" + day.getMonthValue() + "/" + day.getYear();
  }

  /** Reads a date as an import would, but takes no range or approximation. */
  private Optional<Value> date(String text, boolean takesTime) {
    return new CellDateParser(today, false).exact(text, takesTime);
  }
}
