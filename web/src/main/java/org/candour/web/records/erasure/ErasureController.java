package org.candour.web.records.erasure;

import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;

/**
 * Permanently erases answers of one case entry, after the user has chosen them, given a reason and
 * confirmed.
 */
@Path("p/{partnership}/cases/{reference}/history/{place: \\d{1,9}}/erase")
public class ErasureController extends AbstractErasureController<CaseView> {

  @PathParam("place")
  long sequence;

  @Override
  protected CaseView open() {
    return openCase();
  }

  @Override
  protected ErasureScope scope() {
    return new ErasureScope.Case(reference);
  }

  @Override
  protected Page layout(CaseView view) {
    return CaseHeader.subpage(view, "Erase answers");
  }

  @Override
  protected Outcome<?> erase(CaseView view, ErasureCommand.Erase command, CommandOptions options) {
    return caseService.execute(view.caller().user(), reference, command, options);
  }

  @Override
  protected ErasureForm buildForm(CaseView view, FormData formData) {
    return found(new CaseErasure(view, view.caller()).form(sequence, formData));
  }

  /** Falls back to the stored data page if the entry has no answers to erase. */
  @Override
  protected Response firstPage(CaseView view) {
    return new CaseErasure(view, view.caller())
        .form(sequence, FormData.empty())
        .map(form -> form.choice(layout(view)).show())
        .orElseGet(
            () ->
                new StoredDataForm(erasureService, view.caller(), scope())
                    .show(Long.toString(sequence)));
  }

  /** Reloads the case, so that the form carries its current version. */
  @Override
  protected CaseView afterRefusal(CaseView view) {
    return open();
  }
}
