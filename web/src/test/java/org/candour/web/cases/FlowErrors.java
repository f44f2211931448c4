package org.candour.web.cases;

import java.util.List;
import java.util.Objects;
import org.candour.web.common.PageModel;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormView;

/** Reads the errors with which a form is shown again. */
public final class FlowErrors {
  private FlowErrors() {}

  /** Returns the errors of a submission; none if it is accepted or previewed. */
  public static List<FieldError> of(FormFlow flow, FormData data) {
    PageModel page = (PageModel) flow.ifValid(data, () -> flow.show(data)).getEntity();
    return ((FormView) Objects.requireNonNull(page.variables().get("form"))).errors();
  }
}
