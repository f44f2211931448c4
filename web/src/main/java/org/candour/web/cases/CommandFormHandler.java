package org.candour.web.cases;

import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;

/**
 * Shows a {@link CommandForm} and submits it.
 *
 * @param action the form's own URL
 * @param back the page that it returns to
 */
public record CommandFormHandler(
    Casework casework, CaseView view, CommandForm form, String action, String back) {

  public Response show() {
    return show(200, FormData.empty(), List.of());
  }

  public Response submit(FormData sent) {
    List<FieldError> errors = form.errors(sent);
    if (!errors.isEmpty()) {
      return show(422, sent, errors);
    }
    return form.toCommand(sent)
        .map(
            command ->
                OutcomePage.of(
                    casework
                        .cases()
                        .execute(
                            view.caller().user(),
                            view.reference(),
                            command,
                            CommandOptionFields.options(sent)),
                    saved -> PageResponses.redirectTo(back, FlashMessage.RECORDED),
                    (status, reasons) ->
                        show(status, sent, reasons.stream().map(form::error).toList())))
        .orElseGet(() -> PageResponses.redirectTo(back));
  }

  private Response show(int status, FormData sent, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "cases/command.vm",
        CaseHeader.subpage(view, form.heading()).failing(!errors.isEmpty()),
        form.page(view, action, back, sent, errors));
  }
}
