package org.candour.application.cases;

import java.util.List;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.cases.CaseLinks;
import org.candour.engine.retention.RetentionStatus;

/** Writes a link, or its end, to the journals of both cases in one transaction. */
public record CaseLinkHandler(RequestContext request) {
  private static final String REFERENCE = "reference";

  /** Applies a command to a case that the caller has opened. */
  public void apply(RequestContext.OpenedCase opened, CaseLinkCommand command) {
    // First, so that nobody else can use the refusals to learn about the other case.
    if (!request.caller().inBusinessUnit()) {
      throw RollbackException.refused(CaseLinks.BUSINESS_UNIT_ONLY);
    }
    RequestContext.OpenedCase other = other(command);
    // A referral may be a past event, but its links are made now.
    CaseCommandHandler handler =
        new CaseCommandHandler(new CommandContext(request, CommandOptions.now()));
    handler.append(opened, event(command, other));
    handler.append(other, event(command, opened));
  }

  /** Links a case that this transaction has created, and returns it as it then is. */
  CommandRunner.Written<CaseView> linkNew(
      CommandRunner.Written<CaseView> created, List<CaseLinkCommand.LinkCase> links) {
    if (links.isEmpty()) {
      return created;
    }
    links.forEach(link -> apply(reload(created.key()), link));
    return new CommandRunner.Written<>(
        CaseService.currentView(request, reload(created.key())), created.key());
  }

  private RequestContext.OpenedCase reload(String reference) {
    return request
        .open(reference)
        .orElseThrow(() -> RollbackException.refused(CaseLinks.BUSINESS_UNIT_ONLY));
  }

  private static CaseLinkEvent event(CaseLinkCommand command, RequestContext.OpenedCase to) {
    return command instanceof CaseLinkCommand.LinkCase link
        ? new CaseLinkEvent.CaseLinked(to.row().reference(), link.reason())
        : new CaseLinkEvent.CaseUnlinked(to.row().reference());
  }

  /** The refusal does not reveal whether a case that the caller cannot open exists. */
  private RequestContext.OpenedCase other(CaseLinkCommand command) {
    RequestContext.OpenedCase other =
        request
            .open(command.reference())
            .orElseThrow(
                () ->
                    refusal(
                        "You do not have access to a case with that reference.",
                        "Check the reference. Both cases must be in this partnership."));
    String named = "Case " + other.row().reference();
    if (RetentionStatus.ended(other.journal().entries()).isPresent()) {
      throw refusal(named + " has been erased.", "Check the reference.");
    }
    if (!other.undeclared().isEmpty()) {
      throw refusal(named + " needs your declarations.", "Open it and make them first.");
    }
    if (other.assessment().mistake().isPresent() && command instanceof CaseLinkCommand.LinkCase) {
      throw refusal(named + " was opened by mistake.", "Enter the reference of the correct case.");
    }
    return other;
  }

  private static RollbackException refusal(String message, String remedy) {
    return RollbackException.refused(Reason.integrity(REFERENCE, message).withRemedy(remedy));
  }
}
