package org.candour.web.cases.log;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.HeldFile;
import org.candour.application.common.lists.ListRows;
import org.candour.application.work.log.LogView;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.text.NameComparator;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;

/**
 * View model of a case's Log tab.
 *
 * @param earlier on the first page, the entries of later pages whose to-dos are still open
 * @param readers who the user can write for, by code; empty if they cannot add to the log
 * @param colleagues who can be given a to-do, by id
 * @param familyHref the URL of the family's contact log; empty unless the user handles it
 * @param held the name of a saved email that has been uploaded but not added, by its token
 */
public record LogPage(
    CaseHeader head,
    String address,
    List<LogLine> lines,
    List<LogLine> earlier,
    Pager pager,
    List<Link> links,
    Map<String, String> readers,
    boolean canManage,
    Map<String, String> colleagues,
    String familyHref,
    Map<String, String> held) {
  /** A line that is built only if it is shown. */
  private record Row(
      LocalDate day, Instant recorded, boolean hasOpenToDo, Supplier<LogLine> line) {}

  public static String url(CaseView view) {
    return CaseHeader.url(view) + "/log";
  }

  static LogPage of(LogView log, int number, Optional<HeldFile> held, LocalDate today) {
    CaseView view = log.view();
    List<Row> rows = rows(log, today);
    ListRows.Page<Row> page = ListRows.Page.of(rows, number, LogView.PAGE_SIZE);
    Map<String, String> readers = new LinkedHashMap<>();
    LogView.readersFor(view)
        .forEach(choice -> readers.put(LogEntryForm.code(choice), LogLine.label(choice)));

    return new LogPage(
        CaseHeader.of(view, "/log"),
        url(view),
        page.rows().stream().map(row -> row.line().get()).toList(),
        rows.stream()
            .skip(LogView.PAGE_SIZE)
            .filter(row -> number == 1 && row.hasOpenToDo())
            .map(row -> row.line().get())
            .toList(),
        Pager.of(page, url(view) + "?page="),
        links(view),
        readers,
        log.canManage(),
        colleagues(log),
        log.handlesContacts() ? CaseHeader.url(view) + "/contacts" : "",
        held.map(file -> Map.of(file.token(), file.name())).orElseGet(Map::of));
  }

  /** Returns the names of those who can be given a to-do, by id. */
  static Map<String, String> colleagues(LogView log) {
    CaseView view = log.view();
    Map<String, String> colleagues = new LinkedHashMap<>();
    log.colleagues().stream()
        .map(
            person ->
                Map.entry(
                    person.value(),
                    view.caller().label(person, PersonNames.nameOf(view.names(), person))))
        .sorted(Map.Entry.comparingByValue(NameComparator.UK))
        .forEach(person -> colleagues.put(person.getKey(), person.getValue()));
    return colleagues;
  }

  private static List<Row> rows(LogView log, LocalDate today) {
    return Stream.of(
            log.items().stream()
                .map(
                    item ->
                        new Row(
                            item.day(),
                            item.recorded(),
                            item.hasOpenToDo(),
                            () -> LogLine.of(log, item, today))),
            log.familyContacts().stream()
                .map(
                    known ->
                        new Row(
                            known.happened().day(),
                            known.entry().metadata().recorded(),
                            false,
                            () -> LogLine.ofFamilyContact(log.view(), known, today))),
            log.reminders().stream()
                .map(
                    known ->
                        new Row(
                            known.happened().day(),
                            known.entry().metadata().recorded(),
                            false,
                            () -> LogLine.ofReminder(log.view(), known, today))))
        .flatMap(rows -> rows)
        .sorted(Comparator.comparing(Row::day).thenComparing(Row::recorded).reversed())
        .toList();
  }

  private static List<Link> links(CaseView view) {
    Link history = Link.to("History", CaseHeader.url(view) + "/history");
    return view.caller().canSeeAccessLog()
        ? List.of(history, Link.to("Access log", CaseHeader.url(view) + "/readings"))
        : List.of(history);
  }
}
