package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command that changes the request to one agency, or how its return may be used. */
public sealed interface ReturnChangeCommand extends Command {
  String review();

  String step();

  String agency();

  /** The agency asks for a later due date. */
  @Stored("AskForMoreTime")
  @CommandLabel("Ask for more time for a return")
  record RequestMoreTime(String review, String step, String agency, LocalDate until, String reason)
      implements ReturnChangeCommand {}

  /** The agency proposes another contact. */
  @Stored("ProposeColleague")
  @CommandLabel("Propose a colleague for a return")
  record ProposeColleague(
      String review, String step, String agency, NewContact colleague, String reason)
      implements ReturnChangeCommand {}

  /**
   * Agrees to a proposal and carries it out, or declines it.
   *
   * @param sequence the sequence number of the proposal
   * @param until a due date other than the one asked for
   * @param mailServer whether an invitation can be emailed; otherwise its link is returned
   */
  @Stored("AnswerReturnProposal")
  @CommandLabel("Answer an agency’s request")
  record AnswerReturnProposal(
      String review,
      String step,
      String agency,
      @Stored("place") long sequence,
      boolean agree,
      Optional<LocalDate> until,
      String reason,
      boolean mailServer)
      implements ReturnChangeCommand {}

  /** Gives the agency its own due date. */
  @Stored("ChangeReturnDueDate")
  @CommandLabel("Change a return’s due date")
  record ChangeReturnDueDate(
      String review, String step, String agency, LocalDate until, String reason)
      implements ReturnChangeCommand {}

  /** Makes a known person, or else a new one, the agency's contact, and sends them the request. */
  @Stored("ChangeReturnContact")
  @CommandLabel("Change the contact for a return")
  record ChangeReturnContact(
      String review,
      String step,
      String agency,
      Optional<PersonId> person,
      Optional<NewContact> contact,
      boolean mailServer)
      implements ReturnChangeCommand {}

  /** Records a nil return that the agency gave by telephone. */
  @Stored("RecordNilReturn")
  @CommandLabel("Record a nil return")
  record RecordNilReturn(String review, String step, String agency, String answer, String givenBy)
      implements ReturnChangeCommand {}

  /** Stops waiting for a return. */
  @Stored("CloseReturn")
  @CommandLabel("Close a request for a return")
  record CloseReturn(String review, String step, String agency, String reason)
      implements ReturnChangeCommand {}

  /** Sets which answers and files are restricted, in place of any that were. */
  @Stored("RestrictReturn")
  @CommandLabel("Restrict parts of a return")
  record RestrictReturn(
      String review, String step, String agency, Set<String> questions, Set<Long> files)
      implements ReturnChangeCommand {}
}
