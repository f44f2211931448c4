package org.candour.web.assurance.audit;

import jakarta.inject.Inject;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.candour.application.assurance.audit.AuditService;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.work.home.HomeService;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.engine.audit.AuditFields;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/** What the controllers of an audit share. */
public abstract class AbstractAuditController extends AbstractController {
  static final int REFUSED = 422;

  @Inject AuditService auditService;
  @Inject HomeService homeService;

  AuditView open() {
    return auditService.view(user(), reference).orElseThrow(NotFoundException::new);
  }

  /** An agency contact whose only request this is gets no menu. */
  Page frame(AuditView view, String title, List<FieldError> errors, @Nullable String done) {
    Page frame =
        CaseHeader.subpage(view.caseView(), title)
            .failing(!errors.isEmpty())
            .withBanner(FlashMessage.textFor(done));
    return frame.agencyContact()
            && homeService
                .soleRequest(view.caseView().caller().user())
                .equals(Optional.of(reference))
        ? frame.withoutNavigation()
        : frame;
  }

  Response execute(
      AuditView view,
      AuditCommand command,
      FormData form,
      String next,
      FlashMessage message,
      BiFunction<Integer, List<Reason>, Response> onFailure) {
    CommandOptions options =
        new CommandOptions(
                EntryBasis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), form.key())
            .confirmingMatches(form.matchReason());
    return OutcomePage.of(
        auditService.execute(view.caseView().caller().user(), reference, command, options),
        done -> PageResponses.redirectTo(next, message),
        onFailure);
  }

  /** Maps each reason to its field, if that is one of the audit's built-in fields. */
  static List<FieldError> onFields(String prefix, List<Reason> reasons) {
    return reasons.stream()
        .map(
            reason ->
                FieldError.of(
                    reason,
                    reason
                        .field()
                        .filter(
                            field ->
                                AuditFields.ALL.stream()
                                    .anyMatch(known -> known.id().equals(field)))
                        .map(prefix::concat)
                        .orElse("")))
        .toList();
  }
}
