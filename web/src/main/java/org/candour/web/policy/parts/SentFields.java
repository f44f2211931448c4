package org.candour.web.policy.parts;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.candour.config.form.Sent;
import org.candour.config.form.Wrong;
import org.candour.time.On;
import org.candour.time.When;
import org.candour.web.form.Dated;
import org.candour.web.form.Submitted;

/**
 * Adapts a submitted form for the policy editor. A date has three fields in the form and one value
 * in the policy.
 */
record SentFields(Submitted said) implements Sent {
  private static final Pattern DAY = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");
  private static final String FIRST = "-day";

  @Override
  public List<String> all(String name) {
    return said.fields().containsKey(name + FIRST)
        ? Dated.read(name, said).when().stream().map(SentFields::written).toList()
        : said.all(name);
  }

  private static String written(When when) {
    return when instanceof On on ? on.day().toString() : "";
  }

  /** Returns an error for each invalid date. */
  List<Wrong> wrong() {
    List<Wrong> wrong = new ArrayList<>();
    for (String field : said.fields().keySet()) {
      if (field.endsWith(FIRST)) {
        String name = field.substring(0, field.length() - FIRST.length());
        Dated.read(name, said)
            .wrong()
            .ifPresent(its -> wrong.add(new Wrong(name, "The date " + its)));
      }
    }
    return wrong;
  }

  /** Converts a section's current values to initial form data. */
  static Submitted shown(Map<String, List<String>> shown) {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    shown.forEach(
        (name, values) -> {
          fields.addAll(name, values);
          if (values.size() == 1 && DAY.matcher(values.get(0)).matches()) {
            LocalDate day = LocalDate.parse(values.get(0));
            fields.add(name + FIRST, Integer.toString(day.getDayOfMonth()));
            fields.add(name + "-month", Integer.toString(day.getMonthValue()));
            fields.add(name + "-year", Integer.toString(day.getYear()));
          }
        });
    return new Submitted(fields);
  }
}
