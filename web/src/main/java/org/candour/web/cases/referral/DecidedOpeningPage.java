package org.candour.web.cases.referral;

import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.engine.progress.DecidedOpening;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Asks for confirmation before opening a review that is already decided, and so has no form. */
public record DecidedOpeningPage(String caseTitle, String title, String action, String back) {

  /** Returns the page, if a decision in the case is waiting to open this type of review. */
  static Optional<DecidedOpeningPage> of(CaseView view, String type) {
    String back = CaseHeader.url(view);
    return view.caller()
        .framework()
        .pathway(type)
        .flatMap(next -> DecidedOpening.owed(view.assessment(), next))
        .map(
            owed ->
                new DecidedOpeningPage(
                    CaseHeader.name(view),
                    owed.duty().step().taskName(),
                    back + Urls.of("reviews", "open", type),
                    back));
  }

  FormFlow flow(CaseView view) {
    return FormFlow.of(
            form ->
                new FormPage("cases/referral/decided.vm", CaseHeader.subpage(view, title), this))
        .controls(CommandOptionFields.OVERRIDE_REASON);
  }
}
