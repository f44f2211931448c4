package org.candour.web.common.form;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;

/** Converts known values to form data, for prefilling a form. */
public final class FormPrefill {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");

  private FormPrefill() {}

  /** Returns form data in which the given fields have the given values. */
  public static FormData with(String prefix, List<Field> fields, Map<String, Value> values) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    for (Field field : fields) {
      Value value = values.get(field.id());
      if (value != null) {
        put(form, prefix + field.id(), field, value.open());
      }
    }
    return new FormData(form);
  }

  /** Returns form data in which a date control has this date, and its time if it has one. */
  public static FormData with(String name, EventTime when) {
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    put(form, name, when);
    return new FormData(form);
  }

  private static void rows(
      MultivaluedMap<String, String> form, String name, Field field, Value.Rows group) {
    int number = 1;
    for (Map<String, Value> row : group.rows()) {
      String entry = RepeatingGroupRows.prefix(name, number++);
      for (GroupSubfield part : field.parts()) {
        Value value = row.get(part.field().id());
        if (value != null) {
          put(form, entry + part.field().id(), part.field(), value.open());
        }
      }
    }
  }

  private static void put(
      MultivaluedMap<String, String> form, String name, Field field, Value value) {
    if (value instanceof Value.Moment moment) {
      put(form, name, moment.when());
    } else if (value instanceof Value.Partly date) {
      date.month().ifPresent(month -> form.putSingle(name + "-month", Integer.toString(month)));
      form.putSingle(name + "-year", Integer.toString(date.year()));
    } else if (value instanceof Value.Rows group) {
      rows(form, name, field, group);
    } else if (value instanceof Value.Nil) {
      form.putSingle(name + "-none", "yes");
    } else if (value instanceof Value.NotKnown) {
      boolean button = field.kind() == FieldKind.YES_NO || field.kind() == FieldKind.CHOICE;
      form.putSingle(button ? name : name + "-unknown", button ? ParsedField.NOT_KNOWN : "yes");
    } else if (value instanceof Value.Money money) {
      form.putSingle(name, money.toPlainString());
    } else if (value instanceof Value.YesNo yesNo) {
      form.putSingle(name, yesNo.yes() ? "yes" : "no");
    } else if (!(value instanceof Value.Erased)) {
      form.putSingle(name, value.displayText());
    }
  }

  private static void put(MultivaluedMap<String, String> form, String name, EventTime when) {
    form.putSingle(name + "-day", Integer.toString(when.day().getDayOfMonth()));
    form.putSingle(name + "-month", Integer.toString(when.day().getMonthValue()));
    form.putSingle(name + "-year", Integer.toString(when.day().getYear()));
    if (when instanceof AtInstant at) {
      form.putSingle(
          name + "-time", TIME.format(LocalTime.ofInstant(at.instant(), LondonTime.LONDON)));
    }
  }
}
