package org.candour.application.cases.returns;

import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.request.CommandRunner;

/** Changes the request to one agency: its contact, its due date, closing it and restricting it. */
public record ReturnChangeService(CommandRunner runner) {

  /**
   * The contact whom a command named.
   *
   * @param emailed whether they are emailed the request or an invitation
   * @param link their invitation link, if it has to be passed on by hand
   */
  public record NamedContact(
      String name, boolean invited, boolean emailed, Optional<IssuedInvitationLink> link) {}

  /** Executes the command. The result is empty unless it named a contact just now. */
  public Outcome<Optional<NamedContact>> execute(
      TenantUser user, String reference, ReturnChangeCommand command, CommandOptions options) {
    return runner.onCase(
        user,
        reference,
        command,
        options,
        (context, opened) -> new ReturnChangeHandler(context, reference, command).execute(),
        () -> Optional.of(Optional.empty()));
  }
}
