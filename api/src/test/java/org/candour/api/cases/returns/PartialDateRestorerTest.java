package org.candour.api.cases.returns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.ReturnCommand;
import org.candour.domain.criteria.Value;
import org.junit.jupiter.api.Test;

class PartialDateRestorerTest {
  private static final Value MARCH = new Value.Partly(2025, Optional.of(3));
  private static final Value APRIL = new Value.Partly(2025, Optional.of(4));
  private static final Value UNKNOWN = new Value.NotKnown();

  private static Map<String, Value> row(Value day, String event) {
    return Map.of("day", day, "event", new Value.Text(event));
  }

  private static ReturnCommand send(Value answer) {
    return new ReturnCommand.SendReturn(
        "review-1", "returns", "police", Optional.empty(), Map.of("answer", answer), Map.of());
  }

  @Test
  void restores_the_dates_of_unchanged_rows_when_another_is_added() {
    Value draft = new Value.Rows(List.of(row(MARCH, "Seen"), row(APRIL, "Seen")));
    Value submitted =
        new Value.Rows(List.of(row(UNKNOWN, "Rang"), row(UNKNOWN, "Seen"), row(UNKNOWN, "Seen")));
    Value expected =
        new Value.Rows(List.of(row(UNKNOWN, "Rang"), row(MARCH, "Seen"), row(APRIL, "Seen")));

    assertEquals(
        send(expected), new PartialDateRestorer(Map.of("answer", draft)).apply(send(submitted)));
  }

  @Test
  void restores_a_single_date_unless_the_client_changed_it() {
    PartialDateRestorer restorer = new PartialDateRestorer(Map.of("answer", MARCH));

    assertEquals(send(MARCH), restorer.apply(send(UNKNOWN)));
    assertEquals(send(APRIL), restorer.apply(send(APRIL)));
  }
}
