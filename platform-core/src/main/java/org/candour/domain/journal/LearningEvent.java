package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.learning.AttendeeRole;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.storage.Stored;
import org.candour.domain.time.EventTime;

/**
 * An event about what a review or matter learned and how that was shared. What users call a
 * learning event is a learning meeting here.
 */
public sealed interface LearningEvent extends JournalEvent {
  String FINDING = "finding-text";
  String TITLE = "learning-event-title";
  String VENUE = "learning-event-venue";
  String ATTENDEE = "attendee-name";
  String BRIEFED = "who-was-briefed";
  String PARTICIPANT = "participant-name";
  String PARTICIPANT_EMAIL = "participant-email";
  String MANAGER_EMAIL = "manager-email";

  /**
   * On the first participant from a pasted list: the numbers of the lines with unclear attendance.
   */
  String LINES_LEFT_OUT = "lines-left-out";

  String review();

  /** Whether it can be withdrawn in the history. Other entries are replaced by later ones. */
  default boolean canBeWithdrawn() {
    return this instanceof FindingRecorded
        || this instanceof ParticipantAdded
        || this instanceof LearningShared;
  }

  /**
   * A finding was recorded.
   *
   * @param finding a random id, which reveals nothing of the case
   */
  @Stored("finding-recorded")
  record FindingRecorded(String review, String finding, Map<String, Value> answers)
      implements LearningEvent {
    public FindingRecorded {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A person confirmed how a finding is filed. The latest entry applies.
   *
   * @param shared whether the whole partnership may read it, without its case
   * @param addressedBy the ids of the case's recommendations and actions that respond to it
   */
  @Stored("finding-classified")
  record FindingClassified(
      String review,
      String finding,
      List<String> themes,
      boolean goodPractice,
      boolean repeated,
      boolean shared,
      List<String> addressedBy)
      implements LearningEvent {
    public FindingClassified {
      themes = List.copyOf(themes);
      addressedBy = List.copyOf(addressedBy);
    }
  }

  /** A person confirmed the themes of a recommendation. The latest entry applies. */
  @Stored("recommendation-classified")
  record RecommendationClassified(String review, String recommendation, List<String> themes)
      implements LearningEvent {
    public RecommendationClassified {
      themes = List.copyOf(themes);
    }
  }

  /** The edition that a step has just released was sent to these agencies. */
  @Stored("bulletin-sent")
  record BulletinSent(String review, String step, List<String> agencies) implements LearningEvent {
    public BulletinSent {
      agencies = List.copyOf(agencies);
    }
  }

  /** A learning event was arranged, or its details were replaced. */
  @Stored("learning-meeting-arranged")
  record LearningMeetingArranged(
      String review,
      String meeting,
      EventTime startsAt,
      List<String> agencies,
      Map<String, Value> answers)
      implements LearningEvent {
    public LearningMeetingArranged {
      answers = Map.copyOf(answers);
      agencies = List.copyOf(agencies);
    }
  }

  @Stored("learning-meeting-cancelled")
  record LearningMeetingCancelled(String review, String meeting) implements LearningEvent {}

  /** An invited agency said who will come. The latest entry applies. */
  @Stored("attendee-named")
  record AttendeeNamed(
      String review, String meeting, String agency, AttendeeRole role, Map<String, Value> answers)
      implements LearningEvent {
    public AttendeeNamed {
      answers = Map.copyOf(answers);
    }
  }

  /** The agencies that attended a learning event were recorded. The latest entry applies. */
  @Stored("learning-meeting-held")
  record LearningMeetingHeld(String review, String meeting, List<String> attended)
      implements LearningEvent {
    public LearningMeetingHeld {
      attended = List.copyOf(attended);
    }
  }

  /**
   * An agency confirmed that it has briefed its staff. The latest entry applies.
   *
   * @param item the id of the bulletin or learning event
   */
  @Stored("learning-shared")
  record LearningShared(
      String review, String item, String agency, LocalDate on, Map<String, Value> answers)
      implements LearningEvent {
    public LearningShared {
      answers = Map.copyOf(answers);
    }
  }

  /** The findings that a course teaches were chosen, by id. The latest entry applies. */
  @Stored("course-findings-linked")
  record CourseFindingsLinked(String review, List<String> findings) implements LearningEvent {
    public CourseFindingsLinked {
      findings = List.copyOf(findings);
    }
  }

  /** One person attended a course. */
  @Stored("participant-added")
  record ParticipantAdded(String review, Map<String, Value> answers) implements LearningEvent {
    public ParticipantAdded {
      answers = Map.copyOf(answers);
    }
  }

  /** A survey was sent to everyone who had not answered it. Any but the first is a reminder. */
  @Stored("survey-sent")
  record SurveySent(String review, SurveyAudience audience) implements LearningEvent {}
}
