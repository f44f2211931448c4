package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.AccessEvent.AccessDecisionApproved;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command on one person's access to a case. */
public sealed interface AccessCommand extends Command {
  /** Returns the person whose access is affected. */
  PersonId person();

  /**
   * Requests access for a specialist, who is a guest of the case's panel while it lasts.
   *
   * @param advocate whether they are the family's advocate, for whom the request is refused
   */
  @Stored("RequestPanelAccess")
  @CommandLabel("Request access to a case for a specialist")
  record RequestPanelAccess(PersonId person, String reason, boolean advocate)
      implements AccessCommand {}

  @Stored("GiveAccess")
  @CommandLabel("Grant access to a case")
  record GrantAccess(PersonId person, LocalDate until) implements AccessCommand {}

  @Stored("RefuseAccess")
  @CommandLabel("Refuse an access request")
  record RefuseAccess(PersonId person, String reason) implements AccessCommand {}

  /** Revokes access that was granted. */
  @Stored("EndAccess")
  @CommandLabel("End access to a case")
  record RevokeAccess(PersonId person, String reason) implements AccessCommand {}

  /**
   * Records one member's agreement to an access decision that a body must make.
   *
   * @param until the last day of access, if access is to be granted
   */
  @Stored("AgreeOnAccess")
  @CommandLabel("Agree a group’s decision on an access request")
  record ApproveAccessDecision(
      PersonId person, AccessDecisionApproved.Reply act, Optional<LocalDate> until, String reason)
      implements AccessCommand {
    /**
     * Converts an access decision into the member's agreement to it, for requests that a body
     * decides.
     */
    public static AccessCommand asMemberAgreement(AccessCommand command) {
      if (command instanceof GrantAccess giveAccess) {
        return new ApproveAccessDecision(
            giveAccess.person(),
            AccessDecisionApproved.Reply.GIVE,
            Optional.of(giveAccess.until()),
            "");
      }
      if (command instanceof RefuseAccess refuseAccess) {
        return new ApproveAccessDecision(
            refuseAccess.person(),
            AccessDecisionApproved.Reply.REFUSE,
            Optional.empty(),
            refuseAccess.reason());
      }
      return command instanceof RevokeAccess endAccess
          ? new ApproveAccessDecision(
              endAccess.person(),
              AccessDecisionApproved.Reply.END,
              Optional.empty(),
              endAccess.reason())
          : command;
    }
  }

  /** Names a person as an agency's representative in the case, and optionally as its contact. */
  @Stored("TakePart")
  @CommandLabel("Add an agency representative to a case")
  record AddRepresentative(PersonId person, String agency, boolean contact)
      implements AccessCommand {}

  @Stored("EndPart")
  @CommandLabel("Remove an agency representative from a case")
  record RemoveRepresentative(PersonId person, String agency) implements AccessCommand {}

  /** Declares that a person has a conflict of interest in the case. */
  @Stored("DeclareConflict")
  @CommandLabel("Declare a conflict of interest")
  record DeclareConflict(PersonId person, String reason) implements AccessCommand {}

  @Stored("EndConflict")
  @CommandLabel("End a conflict of interest")
  record EndConflict(PersonId person, String reason) implements AccessCommand {}

  /** Makes the declarations that the framework requires before papers are shown. */
  @Stored("Declare")
  @CommandLabel("Make a declaration")
  record MakeDeclarations(PersonId person, Set<String> declarations) implements AccessCommand {}
}
