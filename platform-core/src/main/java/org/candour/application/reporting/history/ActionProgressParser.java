package org.candour.application.reporting.history;

import static org.candour.application.reporting.history.HistoryColumns.ACTION;
import static org.candour.application.reporting.history.HistoryColumns.AGENCY;
import static org.candour.application.reporting.history.HistoryColumns.CHECKED;
import static org.candour.application.reporting.history.HistoryColumns.DONE;
import static org.candour.application.reporting.history.HistoryColumns.DUE;
import static org.candour.application.reporting.history.HistoryColumns.EFFECT;
import static org.candour.application.reporting.history.HistoryColumns.NONE;
import static org.candour.application.reporting.history.HistoryColumns.NOTES;
import static org.candour.application.reporting.history.HistoryColumns.STATUS;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.imports.FillColour;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportRow;
import org.candour.application.common.store.history.PastItem;
import org.candour.domain.journal.ActionPlanEvent.ImpactChecked;
import org.candour.engine.summary.ActionSummary.Status;

/** Parses what a row of an action plan says about an action's owner, dates, status and effect. */
final class ActionProgressParser {
  /** The words that mean the same in every plan. A colour, "closed" and "on track" do not. */
  private static final Map<String, Status> WORDS =
      Map.of(
          "complete", Status.REPORTED_DONE,
          "completed", Status.REPORTED_DONE,
          "done", Status.REPORTED_DONE,
          "ongoing", Status.IN_PROGRESS,
          "under way", Status.IN_PROGRESS,
          "underway", Status.IN_PROGRESS,
          "not yet started", Status.NOT_STARTED);

  private ActionProgressParser() {}

  /**
   * Parses a row.
   *
   * @param byColour whether a fill colour gives the status even where the cell has text
   */
  static PastItem.Progress parse(HistoryCells cells, boolean byColour) {
    ImportRow row = cells.row();
    String likely = cells.byShortName(AGENCY, row.line(AGENCY));
    String agency = cells.choice(AGENCY, likely.isEmpty() ? NONE : likely).orElse("");
    Optional<LocalDate> due = cells.day(DUE);
    Optional<Status> given = status(cells, byColour);
    boolean finished = given.map(Status.REPORTED_DONE::equals).orElse(true);
    if (!finished) {
      cells.keep(DONE, row.line(DONE));
    }
    Optional<LocalDate> done = finished ? cells.pastDay(DONE) : Optional.empty();
    Optional<ImpactChecked.Result> effect =
        cells.choice(EFFECT, NONE).flatMap(id -> constant(ImpactChecked.Result.values(), id));
    if (effect.isEmpty()) {
      cells.keep(CHECKED, row.line(CHECKED));
    }
    return new PastItem.Progress(
        agency,
        given.orElse(done.isPresent() ? Status.REPORTED_DONE : Status.NOT_RECORDED),
        due,
        done,
        effect,
        effect.flatMap(result -> cells.pastDay(CHECKED)));
  }

  /** Returns the stored progress with whatever the row's sheet has columns for. */
  static PastItem.Progress merge(ImportRow row, PastItem.Progress read, PastItem.Progress stored) {
    Status status =
        row.has(STATUS) || read.status() != Status.NOT_RECORDED ? read.status() : stored.status();
    return new PastItem.Progress(
        row.has(AGENCY) ? read.agency() : stored.agency(),
        status,
        row.has(DUE) ? read.due() : stored.due(),
        (row.has(DONE) ? read.done() : stored.done()).filter(day -> status == Status.REPORTED_DONE),
        row.has(EFFECT) ? read.effect() : stored.effect(),
        row.has(CHECKED) ? read.checked() : stored.checked());
  }

  private static Optional<Status> status(HistoryCells cells, boolean byColour) {
    ImportRow row = cells.row();
    String wording = row.line(STATUS);
    String colour =
        Stream.of(STATUS, DONE, DUE, NOTES, ACTION)
            .limit(row.has(STATUS) ? 1 : Long.MAX_VALUE)
            .map(column -> FillColour.describe(row.cell(column)))
            .filter(fill -> !fill.isEmpty())
            .findFirst()
            .orElse("");
    boolean hasWords = !ImportColumn.normaliseValue(wording).isEmpty();
    String text = colour.isEmpty() || (hasWords && !byColour) ? symbolic(wording) : colour;
    if (text.isEmpty()) {
      return Optional.empty();
    }
    Optional<Status> usual = Optional.ofNullable(WORDS.get(ImportColumn.normaliseValue(text)));
    Optional<Status> status =
        row.valueInSheet(STATUS, text, usual.map(HistoryColumns::code).orElse(""))
            .flatMap(id -> constant(Status.values(), id));
    if (status.isEmpty()) {
      cells.unmatched(STATUS, text);
    } else if (!status.equals(usual) && !status.get().label().equalsIgnoreCase(text)) {
      cells.keep(STATUS, text.equals(colour) ? (wording + " " + colour).strip() : wording);
    }
    return status;
  }

  /** Spells out a tick or a cross, because values are matched without punctuation or symbols. */
  private static String symbolic(String text) {
    return text.isEmpty() || !ImportColumn.normaliseValue(text).isEmpty()
        ? text
        : text
            + " "
            + Objects.toString(Character.getName(text.codePointAt(0)), "symbol")
                .toLowerCase(Locale.UK);
  }

  private static <E extends Enum<E>> Optional<E> constant(E[] all, String id) {
    return Arrays.stream(all).filter(each -> HistoryColumns.code(each).equals(id)).findFirst();
  }
}
