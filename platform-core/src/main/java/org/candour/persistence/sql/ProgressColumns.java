package org.candour.persistence.sql;

import static org.candour.persistence.sql.Sql.code;
import static org.candour.persistence.sql.Sql.constant;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.common.store.progress.ReviewItem;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.assessment.Delay;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.StatutoryClock;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/** Maps the rows of {@code review_progress} to and from their columns. */
final class ProgressColumns {
  /** The columns of {@code review_progress} after its key. */
  static final List<String> REVIEW =
      List.of(
          "case_tag",
          "case_calendar",
          "review_type",
          "phase",
          "urgent_at",
          "stage",
          "outcome",
          "outcome_name",
          "returns_requested",
          "returns_received",
          "clock_caption",
          "clock_steps",
          "clock_start",
          "clock_due_at",
          "clock_unit",
          "clock_length",
          "clock_target",
          "clock_counts_closures",
          "phase_name",
          "national_due",
          "returns_outside",
          "delay_kind",
          "delay_since",
          "delay_review_by",
          "review_name",
          "named_tag");

  private ProgressColumns() {}

  static List<@Nullable Object> values(
      PartnershipId partnership, CaseRow inCase, ReviewProgressRow row) {
    Optional<ClockSnapshot> clock = row.clock();
    return Arrays.<@Nullable Object>asList(
        partnership.value(),
        inCase.id(),
        row.review(),
        inCase.tag().array(),
        inCase.calendar(),
        row.type(),
        code(row.phase()),
        SqlTimestamps.forStorage(row.urgentAt()),
        row.stage(),
        row.outcome(),
        row.outcomeName(),
        row.returnsRequested(),
        row.returnsReceived(),
        clock.map(ClockSnapshot::caption).orElse(null),
        clock
            .map(ClockSnapshot::steps)
            .filter(steps -> !steps.isEmpty())
            .map(steps -> String.join("\n", steps))
            .orElse(null),
        clock.map(ClockSnapshot::start).orElse(null),
        clock.map(ClockSnapshot::dueBefore).map(SqlTimestamps::forStorage).orElse(null),
        clock.map(ClockSnapshot::unit).map(Sql::code).orElse(null),
        clock.map(ClockSnapshot::length).orElse(null),
        clock.map(ClockSnapshot::target).orElse(null),
        clock.map(ClockSnapshot::countsClosures).orElse(null),
        row.phaseName(),
        row.nationalDue().orElse(null),
        row.returnsOutside(),
        row.delay().map(Delay::kind).map(Sql::code).orElse(null),
        row.delay().map(Delay::since).orElse(null),
        row.delay().flatMap(Delay::reviewBy).orElse(null),
        row.name(),
        inCase.tag().array());
  }

  static ReviewItem reviewItem(ResultSet row) throws SQLException {
    CaseRow inCase = SqlCaseRepository.row(row);
    return new ReviewItem(
        inCase,
        review(row),
        ByteString.of(row.getBytes("case_tag")).equals(inCase.tag())
            && row.getString("case_calendar").equals(inCase.calendar())
            && Arrays.equals(row.getBytes("named_tag"), inCase.tag().array()));
  }

  private static ReviewProgressRow review(ResultSet row) throws SQLException {

    return new ReviewProgressRow(
        row.getString("review"),
        row.getString("review_type"),
        constant(ReviewProgressRow.Phase.class, row.getString("phase")),
        SqlTimestamps.read(row, "urgent_at").orElseThrow(),
        row.getString("stage"),
        row.getString("outcome"),
        row.getString("outcome_name"),
        row.getInt("returns_requested"),
        row.getInt("returns_received"),
        clock(row),
        row.getString("phase_name"),
        Optional.ofNullable(row.getObject("national_due", LocalDate.class)),
        row.getBoolean("returns_outside"),
        delay(row),
        row.getString("review_name"));
  }

  private static Optional<Delay> delay(ResultSet row) throws SQLException {
    String kind = row.getString("delay_kind");
    return kind == null
        ? Optional.empty()
        : Optional.of(
            new Delay(
                constant(DelayKind.class, kind),
                row.getObject("delay_since", LocalDate.class),
                Optional.ofNullable(row.getObject("delay_review_by", LocalDate.class)),
                Optional.empty()));
  }

  private static Optional<ClockSnapshot> clock(ResultSet row) throws SQLException {
    Optional<Instant> due = SqlTimestamps.read(row, "clock_due_at");
    return due.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ClockSnapshot(
                row.getString("clock_caption"),
                Optional.ofNullable(row.getString("clock_steps")).stream()
                    .flatMap(String::lines)
                    .toList(),
                row.getObject("clock_start", LocalDate.class),
                due.get(),
                constant(StatutoryClock.Unit.class, row.getString("clock_unit")),
                row.getInt("clock_length"),
                row.getBoolean("clock_target"),
                row.getBoolean("clock_counts_closures")));
  }

  /** Inserts rows, or updates the given columns of those that exist. */
  static void upsert(
      Sql sql,
      String tableAndKey,
      List<String> columns,
      List<? extends List<? extends @Nullable Object>> rows) {
    sql.insert(
        tableAndKey + String.join(", ", columns) + ")",
        rows,
        columns.stream()
            .map(column -> column + " = values(" + column + ")")
            .collect(Collectors.joining(", ", " on duplicate key update ", "")));
  }
}
