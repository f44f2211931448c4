package org.candour.application.common.imports;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a table is imported into.
 *
 * @param <T> the result of parsing one row
 */
public interface ImportTarget<T> {
  List<ImportColumn> columns();

  /** Returns the checkboxes that this target offers in the preview. */
  default List<ImportOption> options() {
    return List.of();
  }

  /**
   * Starts one pass over a file.
   *
   * @param options the ids of the selected options
   */
  RowParser<T> parser(Set<String> options);

  /** Returns the headings under which {@link #describe} shows a parsed row. */
  List<String> headings();

  List<String> describe(T parsed);

  /** Whether saving this row lets a person in, so that the user is first asked about leavers. */
  default boolean grantsAccess(T parsed) {
    return false;
  }

  /** Whether a row that waits for a value to be matched may then let a person in. */
  default boolean mayGrantAccess(Set<String> options) {
    return false;
  }

  /** Returns the names of the sheets in the blank workbook that the service offers. */
  default Set<String> templateSheets() {
    return Set.of();
  }

  /** Parses the rows of one file in order. It may keep state, for example to find duplicates. */
  interface RowParser<T> {
    /** Receives a sheet's rows before they are parsed, for decisions that depend on a column. */
    default void startSheet(List<ImportRow> rows) {}

    /** Returns the parsed row, or empty after calling {@link ImportRow#reject}. */
    Optional<T> parse(ImportRow row);

    /** Returns why these rows cannot be saved together, for example because there are too many. */
    Optional<String> problem(List<T> taken);
  }
}
