package org.candour.api.common.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.api.common.json.JsonAnswerParser;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.SkipReason;

/** Creates answer parsers for the different sets of fields in a framework. */
public final class FrameworkAnswerParsers {
  private FrameworkAnswerParsers() {}

  /** For the facts of a case. */
  public static JsonAnswerParser facts(Framework framework) {
    return collect(framework.facts().values().stream());
  }

  /** For the questions asked when a person is appointed. */
  public static JsonAnswerParser appointments(Framework framework) {
    return collect(framework.appointmentQuestions().values().stream());
  }

  /** For the questions of all reviews and of the case itself. */
  public static JsonAnswerParser questions(Framework framework) {
    return collect(Stream.concat(framework.questions().stream(), skipReasons(framework).stream()));
  }

  /** For both facts and questions, either of which a correction may name. */
  public static JsonAnswerParser all(Framework framework) {
    return collect(
        Stream.of(
                framework.facts().values(),
                framework.questions(),
                skipReasons(framework),
                Referrer.FIELDS)
            .flatMap(Collection::stream));
  }

  private static List<Field> skipReasons(Framework framework) {
    return Stream.concat(framework.caseTypes().stream(), framework.matterTypes().stream())
        .flatMap(type -> SkipReason.of(type).stream())
        .map(SkipReason::field)
        .toList();
  }

  private static JsonAnswerParser collect(Stream<Field> fields) {
    Map<String, List<Field>> byId = new LinkedHashMap<>();
    fields.forEach(f -> byId.computeIfAbsent(f.id(), id -> new ArrayList<>()).add(f));
    return new JsonAnswerParser(byId);
  }
}
