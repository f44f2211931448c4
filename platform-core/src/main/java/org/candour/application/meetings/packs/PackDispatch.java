package org.candour.application.meetings.packs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.tenancy.PersonId;

/**
 * What sending a meeting's pack does, for the business unit to check first.
 *
 * @param recipients the expected attendees who may read a case in it, except the sender
 * @param tasks the outstanding tasks of sending the papers, in the cases on the agenda
 * @param questions the questions of the tasks that sending completes, each once
 * @param suggested the answers that follow from the contents of the pack, by question id
 * @param omitted the number of papers added since the last pack was created
 */
public record PackDispatch(
    MeetingView meeting,
    PackStatus status,
    List<Recipient> recipients,
    List<Task> tasks,
    List<PathwayQuestion> questions,
    Map<String, Boolean> suggested,
    int omitted) {
  public PackDispatch {
    recipients = List.copyOf(recipients);
    tasks = List.copyOf(tasks);
    questions = List.copyOf(questions);
    suggested = Map.copyOf(suggested);
  }

  /** A person for whom the pack is meant. */
  public record Recipient(PersonId person, String name, boolean hasEmail) {}

  /**
   * A task of sending the papers.
   *
   * @param obstacle why sending the pack will not complete it; empty if it will
   */
  public record Task(
      String reference, String review, String step, String name, Optional<String> obstacle) {}
}
