package org.candour.application.common.command;

import java.util.List;
import java.util.Optional;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.storage.Stored;
import org.candour.domain.time.EventTime;

/** A command on the findings, learning events or course of one review or matter. */
public sealed interface LearningCommand extends Command {
  String review();

  /**
   * Records a finding with its themes.
   *
   * @param shared whether the whole partnership may read it
   * @param addressedBy the ids of the recommendations and actions that respond to it
   */
  @Stored("RecordFinding")
  @CommandLabel("Record a finding")
  record RecordFinding(
      String review,
      String text,
      List<String> themes,
      boolean goodPractice,
      boolean repeated,
      boolean shared,
      List<String> addressedBy)
      implements LearningCommand {}

  /**
   * Replaces how a finding is filed, and can correct its words. It keeps its id and date.
   *
   * @param text empty to leave its words as they are
   */
  @Stored("ClassifyFinding")
  @CommandLabel("Change a finding")
  record ClassifyFinding(
      String review,
      String finding,
      List<String> themes,
      boolean goodPractice,
      boolean repeated,
      boolean shared,
      List<String> addressedBy,
      Optional<String> text)
      implements LearningCommand {}

  @Stored("ClassifyRecommendation")
  @CommandLabel("Confirm the themes of a recommendation")
  record ClassifyRecommendation(String review, String recommendation, List<String> themes)
      implements LearningCommand {}

  /**
   * Invites agencies to a learning event.
   *
   * @param meeting the event to change; empty for a new one
   */
  @Stored("ArrangeLearningMeeting")
  @CommandLabel("Arrange a learning event")
  record ArrangeLearningMeeting(
      String review,
      Optional<String> meeting,
      String title,
      String venue,
      EventTime startsAt,
      List<String> agencies)
      implements LearningCommand {}

  @Stored("CancelLearningMeeting")
  @CommandLabel("Cancel a learning event")
  record CancelLearningMeeting(String review, String meeting) implements LearningCommand {}

  /** Records the agencies that came, which completes the step that holds the event. */
  @Stored("RecordLearningAttendance")
  @CommandLabel("Record attendance at a learning event")
  record RecordLearningAttendance(String review, String meeting, List<String> attended)
      implements LearningCommand {}

  /** Replaces the findings that a course teaches, except any that the user cannot see. */
  @Stored("LinkFindings")
  @CommandLabel("Link findings to a course")
  record LinkFindings(String review, List<String> findings) implements LearningCommand {}

  /** Adds participants from pasted text, with one person on each line. */
  @Stored("AddParticipants")
  @CommandLabel("Add the participants of a course")
  record AddParticipants(String review, String list) implements LearningCommand {}

  /**
   * Sends a survey, which completes its step, or reminds those who have not replied.
   *
   * @param handOver whether to return the links instead of emailing them
   */
  @Stored("SendSurvey")
  @CommandLabel("Send a course survey")
  record SendSurvey(String review, SurveyAudience audience, boolean handOver)
      implements LearningCommand {}

  /** Deletes a comment, for example because it names a person. */
  @Stored("RemoveSurveyComment")
  @CommandLabel("Remove a comment from a survey")
  record RemoveSurveyComment(String review, SurveyAudience audience, String item)
      implements LearningCommand {}
}
