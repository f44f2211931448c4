package org.candour.web.cases.log;

import java.time.LocalDate;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.LogCommand;
import org.candour.application.work.log.LogItem;
import org.candour.application.work.log.LogView;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.log.LogContent;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** The form that gives one of the business unit's to-dos another person or date. */
record ToDoForm(LogView log, LogItem.ToDo toDo) {
  /** The parameter of the Log's address that names the to-do. */
  static final String PARAMETER = "change";

  private static final Control<String> OWNER = Control.text(LogContent.TO_DO_OWNER);
  private static final Control<LocalDate> DUE =
      Control.date(LogContent.TO_DO_DUE, "The to-do’s date").required("Enter the to-do’s date");

  /**
   * View model of the form.
   *
   * @param owners who can be selected, by id
   */
  public record ToDoPage(
      CaseHeader head, String address, String logHref, String what, Map<String, String> owners) {}

  static String url(CaseView view, long toDo) {
    return LogPage.url(view) + "?" + PARAMETER + "=" + toDo;
  }

  FormFlow flow() {
    CaseView view = log.view();
    return FormFlow.of(
            "log/to-do.vm",
            CaseHeader.subpage(view, "Change a to-do"),
            form ->
                new ToDoPage(
                    CaseHeader.of(view, "/log"),
                    url(view, place()),
                    LogPage.url(view),
                    toDo.what(),
                    owners()))
        .controls(OWNER, DUE)
        .editing(
            FormData.empty()
                .with(OWNER.name(), toDo.owner().value())
                .with(DUE.name(), toDo.dueOn()));
  }

  /** An owner who can no longer do it is offered too, so that the date can change by itself. */
  private Map<String, String> owners() {
    Map<String, String> owners = LogPage.colleagues(log);
    owners.putIfAbsent(toDo.owner().value(), "Anyone in the business unit");
    return owners;
  }

  LogCommand command(FormData data) {
    return new LogCommand.ChangeToDo(place(), OWNER.find(data).map(PersonId::new), DUE.find(data));
  }

  private long place() {
    return toDo.sequence().orElseThrow();
  }
}
