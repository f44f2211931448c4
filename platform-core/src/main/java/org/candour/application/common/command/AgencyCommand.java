package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command that asks agencies for the information they hold. */
public sealed interface AgencyCommand extends CaseCommand {
  @Stored("NameAgencies")
  @CommandLabel("Add agencies to a review")
  record NameAgencies(String review, Set<String> agencies) implements AgencyCommand {}

  /**
   * Asks agencies for their returns in a step.
   *
   * @param agencies the agencies to ask; those already asked are not asked again
   * @param contacts the contact to set for each agency
   * @param message a covering message from the business unit
   * @param days agency-specific deadlines; the command options give the reason
   */
  @Stored("AskAgencies")
  @CommandLabel("Request agency returns")
  record AskAgencies(
      String review,
      String step,
      Set<String> agencies,
      Map<String, PersonId> contacts,
      @Stored("words") Optional<String> message,
      Map<String, LocalDate> days)
      implements AgencyCommand {}

  /** Reminds agencies that have not responded. */
  @Stored("RemindAgencies")
  @CommandLabel("Remind agencies")
  record RemindAgencies(String review, String step, Set<String> agencies)
      implements AgencyCommand {}
}
