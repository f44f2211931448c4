package org.candour.api.reporting.board;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.exceptions.ExceptionLine;
import org.candour.application.reporting.exceptions.ExceptionList;
import org.candour.engine.summary.ExceptionItem;

/** Something in a review that the board should know about. */
public record ExceptionResponse(
    String kind,
    String title,
    String note,
    String owner,
    LocalDate arose,
    Optional<Dates> dates,
    Optional<LocalDate> settled) {

  public static ExceptionResponse of(ExceptionLine line) {
    ExceptionItem item = line.item();
    return new ExceptionResponse(
        item.kind().code(),
        line.title(),
        line.note(),
        line.owner(),
        item.arose(),
        item.timing().map(Dates::of),
        item.settlement().map(ExceptionItem.Settlement::day));
  }

  /** When work was due and done. */
  public record Dates(
      LocalDate firstDue, LocalDate due, Optional<LocalDate> done, Optional<String> lateBy) {

    public static Dates of(ExceptionItem.Timing timing) {
      return new Dates(timing.firstDue(), timing.due(), timing.done(), timing.lateBy());
    }
  }

  /** A review, with some of its exceptions. */
  public record Review(String name, String reference, List<ExceptionResponse> exceptions) {

    public static Review of(ExceptionList.Row row) {
      return new Review(
          row.name(), row.reference(), row.lines().stream().map(ExceptionResponse::of).toList());
    }
  }

  /** The reviews whose exceptions are new to the board. */
  public record New(Optional<LocalDate> since, List<Review> reviews, boolean more) {

    static New of(ExceptionList list) {
      return new New(list.since(), list.rows().stream().map(Review::of).toList(), list.more());
    }
  }

  /** The exceptions that arose in a period. */
  public record Counts(String headline, List<Kind> kinds, List<Agency> returns) {

    public static Counts of(ExceptionCounts counts) {
      return new Counts(
          counts.headline(),
          counts.kinds().stream().map(Kind::of).toList(),
          counts.agencies().stream()
              .map(agency -> new Agency(agency.name(), agency.late(), agency.returns()))
              .toList());
    }
  }

  /** The count of one kind. Its numbers are absent if it was not measured. */
  public record Kind(
      String kind,
      String label,
      Optional<Integer> count,
      Optional<Integer> reviews,
      Optional<Integer> measured) {

    static Kind of(ExceptionCounts.OfKind counted) {
      Optional<ExceptionCounts.OfKind> known =
          Optional.of(counted).filter(ExceptionCounts.OfKind::isMeasured);
      return new Kind(
          counted.kind().code(),
          counted.kind().label(),
          known.map(ExceptionCounts.OfKind::count),
          known.map(ExceptionCounts.OfKind::reviews),
          known.map(ExceptionCounts.OfKind::measured));
    }
  }

  /** An agency's returns that came in or fell due, and how many were late or never sent. */
  public record Agency(String agency, int late, int total) {}
}
