package org.candour.application.cases;

import java.util.Map;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ReviewEvent.CaseSetAside;
import org.candour.domain.rule.Reason;

/**
 * Builds the event that sets aside a case opened by mistake.
 *
 * <p>If it duplicates another case, the caller must have access to that one. The refusal does not
 * reveal whether an inaccessible case exists.
 */
record SetAsideEventMapper(CommandContext context) {

  CaseSetAside of(ReviewCommand.SetAside setAside) {
    return new CaseSetAside(
        setAside.instead().map(this::reference),
        Map.of("reason", new Value.Text(setAside.reason())));
  }

  /** Resolves the entered reference to its stored form. */
  private String reference(String typed) {
    RequestContext.OpenedCase other =
        context
            .request()
            .open(typed)
            .orElseThrow(
                RollbackException.refusal(
                    Reason.integrity(
                            "instead", "You do not have access to a case with that reference.")
                        .withRemedy("Check the reference, or leave it blank.")));
    if (other.assessment().mistake().isPresent()) {
      throw RollbackException.refused(
          Reason.integrity("instead", "That case was also opened by mistake.")
              .withRemedy("Enter the reference of the correct case."));
    }
    return other.row().reference();
  }
}
