package org.candour.application.work.worklist;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Officer;
import org.candour.application.common.request.Officers;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewItem;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetWriter;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Delay;
import org.candour.engine.tasks.Task;

/**
 * Exports deadlines as a spreadsheet, earliest first. Reads in batches, like {@link
 * CaseListExport}.
 */
record DeadlineExport(QueryRunner queries, TenantUser user, ListRows.WorkFilter which)
    implements SpreadsheetWriter.Content {
  private static final List<SpreadsheetColumn> COLUMNS =
      List.of(
          SpreadsheetColumn.text("Task", 45),
          SpreadsheetColumn.text("Case or group", 28),
          SpreadsheetColumn.text("Initials", 10),
          SpreadsheetColumn.day("Due date"),
          SpreadsheetColumn.text("Status", 30),
          SpreadsheetColumn.text("Overdue", 10),
          SpreadsheetColumn.text("Assigned to", 36),
          SpreadsheetColumn.text("Unassigned", 36),
          SpreadsheetColumn.text("Rule", 14),
          SpreadsheetColumn.text("Delay", 40),
          SpreadsheetColumn.text("Lead officer", 28));

  @Override
  public void writeTo(SpreadsheetWriter workbook) throws IOException {
    workbook.sheet("Deadlines", COLUMNS, this::writeAll);
  }

  /**
   * Writes all rows. Each batch resumes from the last due time, skipping the rows already written
   * for that time. Actions and other unstored rows are merged in by due time, as on the page.
   */
  private void writeAll(SpreadsheetWriter.Sheet sheet) throws IOException {
    Deque<ListedTask> otherRows = new ArrayDeque<>(otherRows());
    Map<List<String>, String> delays =
        queries.read(user, DeadlineExport::delays).orElseThrow(CaseListExport::accessLost);
    Map<String, Officer> leads =
        queries
            .read(user, request -> new Officers(request).visibleLeads())
            .orElseThrow(CaseListExport::accessLost);
    Optional<Instant> moment = Optional.empty();
    long writtenAtDueTime = 0;
    List<ListedTask> rows = next(moment, writtenAtDueTime);
    while (!rows.isEmpty()) {
      for (ListedTask row : rows) {
        while (!otherRows.isEmpty() && otherRows.element().dueBefore().isBefore(row.dueBefore())) {
          write(sheet, otherRows.remove(), delays, leads);
        }
        writtenAtDueTime = moment.equals(Optional.of(row.dueBefore())) ? writtenAtDueTime + 1 : 1;
        moment = Optional.of(row.dueBefore());
        write(sheet, row, delays, leads);
      }
      rows = next(moment, writtenAtDueTime);
    }
    for (ListedTask row : otherRows) {
      write(sheet, row, delays, leads);
    }
  }

  /**
   * Returns the unstored rows, without to-dos and the tasks that the caller set for themselves,
   * because few may read those and exported files get forwarded.
   */
  private List<ListedTask> otherRows() throws IOException {
    return queries
        .read(user, request -> TaskQuery.checked(request).dated(which.mine()).unstored(which.due()))
        .orElseThrow(CaseListExport::accessLost)
        .stream()
        .filter(
            row -> !row.isFrom(ListedTask.Source.REMINDER) && !row.isFrom(ListedTask.Source.TO_DO))
        .toList();
  }

  private List<ListedTask> next(Optional<Instant> since, long before) throws IOException {
    return queries
        .read(
            user,
            request ->
                new WorkListQueries(request).next(which, since, before, CaseListExport.BATCH_SIZE))
        .orElseThrow(CaseListExport::accessLost);
  }

  /** Describes the open delays that the caller may see, by case reference and review. */
  private static Map<List<String>, String> delays(RequestContext request) {
    AccessScope scope = new WorkListQueries(request).to();
    ProgressRepository progress = request.repository(ProgressRepository.class);
    List<String> live =
        progress.worstFirst(request.partnership(), scope, Set.of(), Integer.MAX_VALUE).stream()
            .map(key -> key.caseId())
            .distinct()
            .toList();
    List<ReviewItem> delayed =
        progress.ofCases(request.partnership(), scope, live).stream()
            .filter(item -> item.row().delay().isPresent())
            .toList();
    return VisibleProgress.of(request, scope, delayed.stream().map(ReviewItem::inCase).toList())
        .checkProgress(delayed)
        .stream()
        .collect(
            Collectors.toMap(
                review -> List.of(review.inCase().reference(), review.row().review()),
                review -> review.row().delay().map(Delay::periodText).orElse("")));
  }

  private static void write(
      SpreadsheetWriter.Sheet sheet,
      ListedTask row,
      Map<List<String>, String> delays,
      Map<String, Officer> leads)
      throws IOException {
    sheet.row(
        row.name(),
        row.reference().isEmpty() ? row.title() : row.reference(),
        row.details().initials(),
        LondonTime.lastDay(row.dueBefore()),
        row.details().status().orElse(row.overdue() ? "Overdue" : "Open"),
        row.overdue() ? "Yes" : "",
        row.details().ownerName(),
        row.details().vacancy().orElse(""),
        row.rule(),
        row.task()
            .map(Task::review)
            .map(review -> delays.get(List.of(row.reference(), review)))
            .orElse(""),
        Optional.ofNullable(leads.get(row.reference())).map(Officer::name).orElse(""));
  }
}
