package org.candour.api.record;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.record.Refused;
import org.candour.casework.request.Lists;
import org.candour.rule.Rule;

/** A page of the log of refused commands. */
public record RefusalsBody(List<Row> refusals, int page, int pages, long total)
    implements JsonBody {
  /**
   * A refused command.
   *
   * @param operation the command's {@code do} value, or an equivalent name for other operations
   * @param reference the case reference, if the caller can access the case
   */
  public record Row(
      Instant at,
      String name,
      String operation,
      String wanted,
      Optional<String> reference,
      Optional<Meeting> meeting,
      List<Broken> rules,
      boolean changedMeanwhile) {}

  /** Identifies a meeting. */
  public record Meeting(String body, String meeting) {}

  /** A rule that caused the refusal, with its text. */
  public record Broken(String id, Optional<String> says) {}

  static RefusalsBody of(Lists.Page<Refused> page) {
    return new RefusalsBody(
        page.rows().stream().map(RefusalsBody::row).toList(),
        page.number(),
        page.pages(),
        page.total());
  }

  private static Row row(Refused one) {
    return new Row(
        one.at(),
        one.name(),
        one.operation().replaceAll("(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT),
        one.wanted(),
        one.reference(),
        one.meeting().map(m -> new Meeting(m.body(), m.meeting())),
        one.rules().stream().map(r -> new Broken(r.id(), r.stated().map(Rule::says))).toList(),
        one.stale());
  }
}
