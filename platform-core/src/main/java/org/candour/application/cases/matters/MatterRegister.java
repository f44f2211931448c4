package org.candour.application.cases.matters;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetDownload;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.EventTime;
import org.candour.engine.tasks.Task;

/**
 * The matters of one type that a person can open.
 *
 * @param matters open ones first, then the highest score, then the newest
 */
public record MatterRegister(
    Caller caller, ReviewType type, boolean mayOpen, List<MatterView> matters) {
  public String name() {
    return matter().register();
  }

  private MatterType matter() {
    return type.matter().orElseThrow();
  }

  public boolean isScored() {
    return !matter().score().isEmpty();
  }

  /** Returns the questions that the policy shows as columns. */
  public List<Field> columns() {
    return matter().columns().stream()
        .flatMap(id -> type.questions().filter(field -> field.id().equals(id)).limit(1))
        .toList();
  }

  /** Returns the whole register as a workbook. */
  public SpreadsheetDownload spreadsheet() {
    List<SpreadsheetColumn> headings =
        new ArrayList<>(
            List.of(
                SpreadsheetColumn.text("Reference", 18),
                SpreadsheetColumn.text("Title", 45),
                SpreadsheetColumn.text("Status", 20),
                SpreadsheetColumn.day("Opened")));
    if (isScored()) {
      headings.add(SpreadsheetColumn.number("Score"));
      headings.add(SpreadsheetColumn.text("Direction", 12));
    }
    columns()
        .forEach(
            field ->
                headings.add(
                    field.kind() == FieldKind.DAY
                        ? SpreadsheetColumn.day(field.label())
                        : SpreadsheetColumn.text(field.label(), 28)));
    headings.add(SpreadsheetColumn.text("Next task", 40));
    headings.add(SpreadsheetColumn.day("Due date"));
    headings.add(SpreadsheetColumn.number("Open actions"));
    return new SpreadsheetDownload(
        type.id() + " (" + caller.framework().name() + ")",
        workbook ->
            workbook.sheet(
                "Register",
                headings,
                sheet -> {
                  for (MatterView matter : matters) {
                    sheet.row(cells(matter).toArray());
                  }
                }));
  }

  private List<Object> cells(MatterView matter) {
    List<Object> cells =
        new ArrayList<>(
            List.of(matter.reference(), matter.title(), matter.status(), matter.opened().day()));
    if (isScored()) {
      cells.add(matter.score().<Object>map(Integer::longValue).orElse(""));
      cells.add(matter.direction().map(MatterView.Direction::label).orElse(""));
    }
    for (Field field : columns()) {
      cells.add(
          matter.answers().stream()
              .filter(
                  answer -> field.kind() == FieldKind.DAY && answer.field().id().equals(field.id()))
              .flatMap(answer -> answer.value().moment().stream())
              .<Object>map(EventTime::day)
              .findFirst()
              .orElseGet(() -> matter.answer(field.id())));
    }
    cells.add(matter.nextTask().map(Task::name).orElse(""));
    cells.add(matter.nextDue().map(Object.class::cast).orElse(""));
    cells.add(matter.openActions());
    return cells;
  }
}
