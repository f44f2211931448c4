package org.candour.application.common.command;

import java.util.List;
import org.candour.domain.storage.Stored;

/**
 * Gives people their roles, and invites each new person once.
 *
 * @param roles one item for each role of each person, who is identified by their email address
 */
@Stored("ImportPeople")
@CommandLabel("Import people")
public record ImportPeople(List<InvitationCommand.InvitePerson> roles) implements Command {
  public ImportPeople {
    roles = List.copyOf(roles);
  }
}
