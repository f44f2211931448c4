package org.candour.application.work.worklist;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.progress.ReviewFilter;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.progress.ProgressOptions;

/**
 * The filters of the case list.
 *
 * @param status the status of the case; empty for any
 */
public record CaseListFilter(String status, ReviewFilter reviews) {
  public static final CaseListFilter NONE = new CaseListFilter("", ReviewFilter.NONE);

  /** The statuses that the list can be filtered by. */
  public static final List<Option> STATUSES =
      List.of(
          new Option("open", "Live"),
          new Option("concluded", "Concluded"),
          new Option(JournalWriter.PASSED_ON, "Passed to another area"),
          new Option(JournalWriter.MISTAKE, "Opened by mistake or taken on"));

  /** Returns the stored statuses that match; empty for any. */
  List<String> statuses() {

    return status.isEmpty() ? List.of() : List.of(status);
  }

  boolean matches(ListRows.CaseRow row) {
    return (status.isEmpty() || statuses().contains(row.status()))
        && (reviews.equals(ReviewFilter.NONE)
            || row.reviews().stream()
                .map(ListRows.ReviewLine::progress)
                .anyMatch(reviews::matches));
  }

  /**
   * Describes it for the name of a file. It uses only the policy's words, because anything that was
   * typed may be a person's name.
   */
  List<String> labels(Framework framework, boolean searched) {
    List<ReviewType> types =
        framework.reviews().values().stream()
            .filter(type -> reviews.type().isEmpty() || type.id().equals(reviews.type()))
            .toList();
    return Stream.of(
            STATUSES.stream().filter(option -> option.id().equals(status)).map(Option::label),
            types.stream().filter(type -> type.id().equals(reviews.type())).map(ReviewType::name),
            types.stream()
                .flatMap(type -> ProgressOptions.stages(type).stream())
                .filter(reviews.stage()::equals),
            types.stream()
                .flatMap(type -> ProgressOptions.outcomes(type).stream())
                .filter(option -> option.id().equals(reviews.outcome()))
                .map(option -> option.label()),
            Stream.of("Search results").filter(label -> searched))
        .flatMap(labels -> labels.limit(1))
        .toList();
  }

  public boolean isEmpty() {
    return equals(NONE);
  }
}
