package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command on a return that comes as a file. */
public sealed interface ReturnUploadCommand extends Command {

  /**
   * Saves an uploaded file as an agency's return, with the answers that the user has checked.
   *
   * @param upload the token of the file
   * @param sender who sent it to the business unit; empty if the agency uploads it
   * @param received when the business unit received it; empty for today
   * @param answer the type of return; empty for the first that the policy lists
   * @param restricted the questions whose answers are restricted
   * @param manager who is asked to approve it, where the policy needs that
   */
  @Stored("UploadReturn")
  @CommandLabel("Upload a return")
  record UploadReturn(
      String review,
      String step,
      String agency,
      String upload,
      Optional<String> sender,
      Optional<LocalDate> received,
      Optional<String> answer,
      Map<String, Value> answers,
      Set<String> restricted,
      boolean restrictFile,
      Optional<PersonId> manager)
      implements ReturnUploadCommand {}
}
