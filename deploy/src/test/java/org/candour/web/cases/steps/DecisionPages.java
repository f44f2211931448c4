package org.candour.web.cases.steps;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.deploy.RenderedPages;
import org.candour.web.common.form.FormData;

/** Test fixture: renders a decision's form for the tests of other packages. */
public final class DecisionPages {
  private DecisionPages() {}

  public static String render(CaseView view, String review, String step) {
    StepForm form =
        StepForm.of(view, new StepForm.Target(review, step, "decide"), FormData.empty())
            .orElseThrow();
    return RenderedPages.html(form.flow(NoticePanel::none, List::of).show(form.initialData()));
  }
}
