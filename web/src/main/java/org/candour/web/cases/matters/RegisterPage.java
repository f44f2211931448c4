package org.candour.web.cases.matters;

import java.time.Instant;
import java.util.List;
import org.candour.application.cases.matters.MatterRegister;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.domain.form.Field;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;

/**
 * View model of one register.
 *
 * @param open the URL for adding to it; empty if the reader may not
 * @param columns the headings that the policy adds
 */
public record RegisterPage(
    String name,
    String description,
    String open,
    String spreadsheet,
    List<Link> filters,
    boolean scored,
    List<String> columns,
    List<Row> rows,
    Pager pager) {
  private static final int PAGE_SIZE = 50;

  /**
   * One matter.
   *
   * @param due the label of its next task, if that has a due date
   */
  public record Row(
      String title,
      String reference,
      String href,
      String status,
      String score,
      String direction,
      List<String> cells,
      String nextTask,
      List<DueLabel> due,
      long openActions) {}

  static String url(Caller caller, String type) {
    return Urls.inPartnership(caller, "business", type);
  }

  static RegisterPage of(MatterRegister register, boolean all, int number, Instant now) {
    String here = url(register.caller(), register.type().id());
    List<MatterView> open = register.matters().stream().filter(MatterView::open).toList();
    boolean neverOpen = register.type().steps().isEmpty();
    ListRows.Page<MatterView> page =
        ListRows.Page.of(all || neverOpen ? register.matters() : open, number, PAGE_SIZE);
    return new RegisterPage(
        register.name(),
        register.type().matter().orElseThrow().holdsMeetingActions()
            ? "Actions agreed at meetings, for each group and year."
            : register.type().rule().text(),
        register.mayOpen() ? here + "/open" : "",
        here + "/spreadsheet",
        neverOpen
            ? List.of()
            : List.of(
                new Link("Open (" + open.size() + ")", here, !all),
                new Link("All (" + register.matters().size() + ")", here + "?which=all", all)),
        register.isScored(),
        register.columns().stream().map(Field::label).toList(),
        page.rows().stream().map(matter -> row(matter, register, now)).toList(),
        Pager.of(page, here + (all ? "?which=all&page=" : "?page=")));
  }

  private static Row row(MatterView matter, MatterRegister register, Instant now) {
    return new Row(
        matter.title(),
        matter.reference(),
        CaseHeader.url(register.caller(), matter.reference()),
        matter.status(),
        matter.score().map(String::valueOf).orElse(""),
        matter.direction().map(MatterView.Direction::label).orElse(""),
        register.columns().stream().map(field -> matter.answer(field.id())).toList(),
        matter.nextTask().map(Task::name).orElse(""),
        matter
            .nextTask()
            .flatMap(
                task -> task.dueBefore().map(due -> DueLabel.listed(due, task.isOverdue(now), now)))
            .stream()
            .toList(),
        matter.openActions());
  }
}
