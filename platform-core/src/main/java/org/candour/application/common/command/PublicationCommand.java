package org.candour.application.common.command;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.PublishedFileKind;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * A command on the release of one step. A {@code draft} is the number of the draft that was seen.
 */
public sealed interface PublicationCommand extends Command {
  String review();

  String step();

  /**
   * Chooses the content of the next edition. An empty text is left out.
   *
   * @param files the sequence numbers of the entries that attached its files
   * @param otherNames further names and nicknames to search for
   * @param kinds what the files that were attached to the step are, by sequence number
   */
  @Stored("PrepareRelease")
  @CommandLabel("Prepare a publication")
  record PrepareRelease(
      String review,
      String step,
      Optional<String> answer,
      List<Long> files,
      String title,
      String summary,
      String reviewer,
      String editionNote,
      List<String> themes,
      String otherNames,
      Map<Long, PublishedFileKind> kinds)
      implements PublicationCommand {
    public PrepareRelease {
      themes = Objects.requireNonNullElse(themes, List.of());
      otherNames = Objects.requireNonNullElse(otherNames, "");
      kinds = new TreeMap<>(Objects.requireNonNullElse(kinds, Map.of()));
    }
  }

  /**
   * Sends a draft to a second person.
   *
   * @param reason why it can be published although the search found details of the case
   * @param lookedAtUnchecked whether the user has looked at what the search could not read
   */
  @Stored("SubmitRelease")
  @CommandLabel("Ask for a publication to be confirmed")
  record SubmitRelease(
      String review,
      String step,
      long draft,
      Optional<PersonId> checker,
      String reason,
      boolean lookedAtUnchecked)
      implements PublicationCommand {}

  @Stored("ConfirmRelease")
  @CommandLabel("Confirm a publication")
  record ConfirmRelease(String review, String step, long draft) implements PublicationCommand {}

  @Stored("ReturnRelease")
  @CommandLabel("Ask for changes to a publication")
  record ReturnRelease(String review, String step, long draft, String reason)
      implements PublicationCommand {}

  /**
   * Publishes a confirmed draft, which completes its step.
   *
   * @param hosted whether to put the files on the public page
   * @param address where it is on another website; empty if nowhere
   * @param answers the answers to the step's own questions
   */
  @Stored("PublishRelease")
  @CommandLabel("Publish")
  record PublishRelease(
      String review,
      String step,
      long draft,
      boolean hosted,
      String address,
      Map<String, Value> answers)
      implements PublicationCommand {}

  @Stored("WithdrawRelease")
  @CommandLabel("Withdraw a publication")
  record WithdrawRelease(String review, String step, boolean urgent, String reason)
      implements PublicationCommand {}

  @Stored("KeepRelease")
  @CommandLabel("Keep a publication after its case is erased")
  record KeepRelease(String review, String step) implements PublicationCommand {}
}
