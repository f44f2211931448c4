package org.candour.web.cases.steps;

import java.time.LocalDate;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ContactCommand;
import org.candour.domain.form.FieldKind;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.ContactPause;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ContactPauseWarning;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;

/**
 * The forms of a pause in contact with the family. The form for a delay asks the same questions.
 */
record ContactPauseForm(CaseView view) {
  static final Control<String> ASKED_BY =
      Control.text(ContactFields.PAUSE_ASKED_BY, "Who asked", FieldKind.LONGEST_TEXT)
          .required("Enter who asked you not to approach the family");
  static final Control<LocalDate> CHECK_ON =
      Control.date("pause-check-on", "The date to check the pause")
          .required("Enter the date to check the pause");
  private static final Control<LocalDate> SINCE =
      Control.date("pause-since", "The date they asked");

  public record View(FormFrame frame, List<ContactPauseWarning> pause) {}

  FormFlow flow() {
    return withRefusals(page("cases/pause.vm", ContactPause.HEADING))
        .controls(ASKED_BY, SINCE, CHECK_ON)
        .refusalAt("since", SINCE.name())
        .editing(view.contactPause().map(ContactPauseForm::stored).orElseGet(FormData::empty));
  }

  /**
   * A colleague may have renewed the pause since the form was opened, so it needs the same case.
   */
  FormFlow endFlow() {
    return page("cases/end-pause.vm", "End the pause in contact").version(view.tag());
  }

  static FormFlow withRefusals(FormFlow flow) {
    return flow.refusalAt("askedBy", ASKED_BY.name()).refusalAt("checkOn", CHECK_ON.name());
  }

  static ContactCommand.PauseContact command(FormData data) {
    return new ContactCommand.PauseContact(
        ASKED_BY.get(data), SINCE.find(data), CHECK_ON.get(data));
  }

  private static FormData stored(ContactPause pause) {
    return FormData.empty()
        .with(ASKED_BY.name(), pause.askedBy().orElse(""))
        .with(SINCE.name(), pause.since())
        .with(CHECK_ON.name(), pause.checkOn());
  }

  private FormFlow page(String template, String heading) {
    FormFrame frame =
        new FormFrame(
            CaseHeader.name(view), heading, ContactPauseWarning.url(view), CaseHeader.url(view));
    return FormFlow.of(
        template,
        CaseHeader.subpage(view, heading),
        form -> new View(frame, ContactPauseWarning.of(view)));
  }
}
