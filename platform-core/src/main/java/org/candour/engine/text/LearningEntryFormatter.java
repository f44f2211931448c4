package org.candour.engine.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.body.Agency;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.learning.Themes;
import org.candour.domain.time.LondonTime;

/** Describes the entries about findings, bulletins, learning events and courses. */
record LearningEntryFormatter(CaseNames names) {
  EntryText text(LearningEvent event) {
    if (event instanceof LearningEvent.FindingClassified classified) {
      return EntryText.of(
          "Themes of a finding confirmed",
          themes(classified.themes()),
          (classified.goodPractice() ? "Good practice" : "Something to improve")
              + (classified.repeated() ? ", found before." : ", not marked as repeated."),
          classified.shared()
              ? "Shared with the whole partnership."
              : "Not shared beyond the review.");
    }
    if (event instanceof LearningEvent.RecommendationClassified classified) {
      return EntryText.of("Themes of a recommendation confirmed", themes(classified.themes()));
    }
    if (event instanceof LearningEvent.BulletinSent sent) {
      return EntryText.of("Bulletin sent", "Sent to: " + recipients(sent));
    }
    if (event instanceof LearningEvent.LearningMeetingArranged arranged) {
      return EntryText.of(
          "Learning event arranged for " + arranged.startsAt().displayText(),
          "Invited: " + agencies(arranged.agencies()));
    }
    if (event instanceof LearningEvent.AttendeeNamed named) {
      return EntryText.of(
          "Attendee named for " + agency(named.agency()), "Role: " + named.role().label() + ".");
    }
    if (event instanceof LearningEvent.LearningMeetingHeld held) {
      return EntryText.of(
          "Attendance at a learning event recorded", "Attended: " + agencies(held.attended()));
    }
    if (event instanceof LearningEvent.LearningShared shared) {
      return EntryText.of(
          "Learning shared by " + agency(shared.agency()),
          "Staff were briefed on " + LondonTime.format(shared.on()) + ".");
    }
    if (event instanceof LearningEvent.CourseFindingsLinked linked) {
      return EntryText.of(
          "Findings linked to the course", "Number linked: " + linked.findings().size() + ".");
    }
    if (event instanceof LearningEvent.SurveySent sent) {
      return EntryText.of("Survey sent to the " + sent.audience().code() + " who had not answered");
    }
    if (event instanceof LearningEvent.LearningMeetingCancelled) {
      return EntryText.of("Learning event cancelled");
    }
    return EntryText.of(
        event instanceof LearningEvent.ParticipantAdded ? "Participant added" : "Finding recorded");
  }

  private String themes(List<String> ids) {
    Themes themes =
        Themes.of(
            names.entryFramework().map(version -> version.learning().themes()).orElse(List.of()),
            names.framework().learning().themes());
    return "Themes: " + list(themes.names(ids));
  }

  private String agency(String id) {
    return names.framework().register().agencyName(id);
  }

  private String agencies(List<String> ids) {
    return list(ids.stream().map(this::agency).toList());
  }

  /** A bulletin goes to the whole directory, which the case's readers may not see. */
  private String recipients(LearningEvent.BulletinSent sent) {
    List<String> ids = new ArrayList<>(sent.agencies());
    boolean toDirectory =
        ids.removeAll(names.framework().organisations().stream().map(Agency::id).toList());
    return list(
        Stream.concat(
                ids.stream().map(this::agency),
                toDirectory ? Stream.of("the organisations in the directory") : Stream.empty())
            .toList());
  }

  private static String list(List<String> names) {
    return (names.isEmpty() ? "none" : String.join("; ", names)) + ".";
  }
}
