package org.candour.application.common.words;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;

/** The units of text that a search matches against. */
public final class AnswerTexts {
  private AnswerTexts() {}

  /** One text for an answer, or one for each row of a table: a name may span two columns. */
  public static Stream<String> of(Value value) {
    Value content = value.open();
    if (content instanceof Value.Rows table) {
      return table.rows().stream()
          .map(
              row ->
                  row.values().stream().flatMap(AnswerTexts::of).collect(Collectors.joining("; ")));
    }
    return content instanceof Value.Text || content instanceof Value.Moment
        ? Stream.of(content.displayText())
        : Stream.empty();
  }
}
