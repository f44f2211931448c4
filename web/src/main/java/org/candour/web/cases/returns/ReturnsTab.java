package org.candour.web.cases.returns;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.cases.returns.CaseReturns;
import org.candour.application.cases.returns.ReturnRequestService;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Renders the Returns tab, which is also the answer to a request or a chase. */
@ApplicationScoped
public class ReturnsTab {
  @Inject ReturnRequestService returnRequestService;
  @Inject ReturnService returnService;
  @Inject QuestionService questions;
  @Inject EmailAvailability email;

  /** Returns whether this user's partnership sends emails. A practice area never does. */
  public boolean sendsEmail(Caller caller) {
    return email.isEnabled(caller);
  }

  /** Shows the tab as it is after a command, under what the command did. */
  Response confirm(TenantUser user, String reference, RequestConfirmation confirmation) {
    CaseReturns returns = open(user, reference);
    return FormFlow.endingDraft(
        FormFlow.of(form -> page(returns, Optional.of(confirmation), Optional.empty(), 1)).show());
  }

  CaseReturns open(TenantUser user, String reference) {
    return returnService.all(user, reference).orElseThrow(NotFoundException::new);
  }

  FormPage page(
      CaseReturns returns,
      Optional<RequestConfirmation> confirmation,
      Optional<AgencyReturn> selected,
      int page) {
    CaseView view = returns.view();
    TenantUser user = view.caller().user();
    boolean manages = view.caller().canManageCases();
    return new FormPage(
        "returns/returns.vm",
        CaseHeader.page(view.caller(), "Returns: " + view.reference()),
        new ReturnsPageBuilder(
                view,
                manages ? returnRequestService.respondents(user, view.reference()) : Map.of(),
                manages ? returnService.lastEmailed(user, view.reference()) : Map.of(),
                sendsEmail(view.caller()))
            .build(
                confirmation,
                returns.files(),
                questions.view(user, view.reference()).orElseThrow(NotFoundException::new),
                selected,
                page));
  }
}
