package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * A command by which the business unit requests or chases returns. Unlike an {@link AgencyCommand},
 * it can also add organisations and contacts, and its result says who was emailed.
 */
public sealed interface ReturnRequestCommand extends Command {
  String review();

  /** Returns the id of the step that the agencies answer. */
  String step();

  /** Returns the contacts to add, by agency id. */
  Map<String, NewContact> newContacts();

  /** Returns whether the service has a mail server. Without one, invitation links are returned. */
  boolean mailServer();

  /**
   * Requests returns, and completes the step that requests them if the framework has one.
   *
   * @param organisations organisations to add to the directory and ask
   * @param contacts the known person to set as contact, by agency id
   * @param message a covering message, which is shown with the return form
   * @param dueBy the due date for all, if the policy sets none
   * @param deadlines due dates for individual agencies; the command options give the reason
   * @param answers the answers to the questions of the step that this completes, and the period to
   *     cover under the keys of {@code ReturnPeriod}
   * @param leftOut those not to ask, of the agencies that the policy names
   */
  @Stored("RequestReturns")
  @CommandLabel("Request agency returns")
  record RequestReturns(
      String review,
      String step,
      Set<String> agencies,
      List<NewOrganisation> organisations,
      Map<String, PersonId> contacts,
      Map<String, NewContact> newContacts,
      Optional<String> message,
      Optional<LocalDate> dueBy,
      Map<String, LocalDate> deadlines,
      Map<String, Value> answers,
      boolean mailServer,
      Set<String> leftOut)
      implements ReturnRequestCommand {
    public RequestReturns {
      leftOut = Objects.requireNonNullElse(leftOut, Set.of());
    }

    /** Asks everyone whom the policy names. */
    public RequestReturns(
        String review,
        String step,
        Set<String> agencies,
        List<NewOrganisation> organisations,
        Map<String, PersonId> contacts,
        Map<String, NewContact> newContacts,
        Optional<String> message,
        Optional<LocalDate> dueBy,
        Map<String, LocalDate> deadlines,
        Map<String, Value> answers,
        boolean mailServer) {
      this(
          review,
          step,
          agencies,
          organisations,
          contacts,
          newContacts,
          message,
          dueBy,
          deadlines,
          answers,
          mailServer,
          Set.of());
    }
  }

  /** Chases outstanding returns. Without a mail server it only records that they were chased. */
  @Stored("ChaseReturns")
  @CommandLabel("Chase agency returns")
  record ChaseReturns(
      String review,
      String step,
      Set<String> agencies,
      Map<String, NewContact> newContacts,
      boolean mailServer)
      implements ReturnRequestCommand {}

  /** An organisation that is added while returns are requested. */
  @Stored
  record NewOrganisation(OrganisationDetails details, Optional<NewContact> contact) {}
}
