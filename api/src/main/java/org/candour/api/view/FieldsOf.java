package org.candour.api.view;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.api.json.Answers;
import org.candour.form.Field;
import org.candour.framework.Framework;

/** Creates answer parsers for the different sets of fields in a framework. */
public final class FieldsOf {
  private FieldsOf() {}

  /** For the facts of a case. */
  public static Answers facts(Framework framework) {
    return collect(framework.facts().values().stream());
  }

  /** For the questions asked when a person is appointed. */
  public static Answers appointments(Framework framework) {
    return collect(framework.appointmentAsks().values().stream());
  }

  /** For the questions of all reviews and of the case itself. */
  public static Answers asks(Framework framework) {
    return collect(framework.questions().stream());
  }

  /** For both facts and questions, either of which a correction may name. */
  public static Answers all(Framework framework) {
    return collect(
        Stream.concat(framework.facts().values().stream(), framework.questions().stream()));
  }

  private static Answers collect(Stream<Field> fields) {
    Map<String, List<Field>> byId = new LinkedHashMap<>();
    fields.forEach(f -> byId.computeIfAbsent(f.id(), id -> new ArrayList<>()).add(f));
    return new Answers(byId);
  }
}
