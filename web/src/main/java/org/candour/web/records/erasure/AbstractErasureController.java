package org.candour.web.records.erasure;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.records.erasure.ErasureImpact;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Base controller for permanently erasing answers of one journal entry. The user chooses the
 * answers, gives a reason, checks the impact and confirms.
 *
 * @param <V> the view of the record that holds the entry
 */
public abstract class AbstractErasureController<V> extends AbstractPageController {
  @Inject protected ErasureService erasureService;

  @GET
  public Response form() {
    return firstPage(open());
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    V view = open();
    ErasureForm form = buildForm(view, formData);
    return form.choice(layout(view))
        .check(
            data ->
                erasureService.list(user(), scope()).map(StoredDataForm::held).orElse(List.of()))
        .preview(data -> checkPage(view, form))
        .ifValid(formData, () -> confirm(view, form));
  }

  private Response confirm(V view, ErasureForm form) {
    return form.confirmation(() -> checkPage(view, form))
        .reloading(() -> choice(afterRefusal(view)))
        .submit(
            form.submitted(),
            options -> erase(view, form.command(), options),
            returnUrl(view, form),
            FlashMessage.ERASED);
  }

  private FormFlow choice(V view) {
    return buildForm(view, FormData.empty()).choice(layout(view));
  }

  private FormPage checkPage(V view, ErasureForm form) {
    ErasureImpact impact = found(erasureService.preview(user(), scope(), form.command()));
    return form.checkPage(layout(view), impact);
  }

  /** Loads the record, or responds with 404 if the user may not see it. */
  protected abstract V open();

  protected abstract ErasureScope scope();

  protected abstract Page layout(V view);

  /** Builds the form, or responds with 404 if the entry has nothing that the user may erase. */
  protected abstract ErasureForm buildForm(V view, FormData formData);

  protected abstract Outcome<?> erase(V view, ErasureCommand.Erase command, CommandOptions options);

  /** Returns the response to a GET request; by default, the empty form. */
  protected Response firstPage(V view) {
    return choice(view).show();
  }

  /** Returns where the user goes after the erasure; by default, the form's back link. */
  protected String returnUrl(V view, ErasureForm form) {
    return form.subject().back();
  }

  /** Returns the view to show with a refusal; by default, the one already loaded. */
  protected V afterRefusal(V view) {
    return view;
  }
}
