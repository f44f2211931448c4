package org.candour.web.assurance.learning;

import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.common.command.LearningCommand;
import org.candour.domain.form.Option;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.CheckboxOptions;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * The forms of a learning event.
 *
 * @param done says whether agencies are emailed
 */
record EventForms(LearningTarget target, FlashMessage done) {
  static final String ARRANGE = "event";
  static final String CANCEL = "cancel-event";
  static final String ATTENDANCE = "attendance";

  private static final Control<String> TITLE = Control.text(LearningEvent.TITLE);
  private static final Control<EventTime> STARTS =
      Control.dateTime("starts", "The date of the event").required("Enter the date of the event");
  private static final Control<String> VENUE = Control.text(LearningEvent.VENUE);
  private static final Control<List<String>> INVITED = Control.checkboxes("agencies");
  private static final Control<List<String>> ATTENDED = Control.checkboxes("attended");
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");

  public record DetailsView(LearningTarget target, CheckboxOptions agencies) {}

  public record EventView(
      LearningTarget target, String title, String day, CheckboxOptions invited) {}

  /** The agencies that the review has involved are selected at first. */
  LearningRoute arrange() {
    return details(
        "Arrange a learning event", FormData.empty().with(INVITED.name(), involvedAgencies()));
  }

  LearningRoute change(SharedLearning existing) {
    SharedLearning.Event event = existing.event().orElseThrow();
    FormData stored =
        FormData.empty()
            .with(TITLE.name(), event.title())
            .with(STARTS.name(), event.startsAt().day())
            .with(VENUE.name(), event.venue())
            .with(
                INVITED.name(),
                existing.agencies().stream().map(SharedLearning.AgencyStatus::agency).toList());
    if (event.startsAt() instanceof AtInstant start) {
      stored =
          stored.with(
              STARTS.name() + "-time", TIME.format(start.instant().atZone(LondonTime.LONDON)));
    }
    return details("Change the learning event", stored);
  }

  private LearningRoute details(String title, FormData initial) {
    Set<String> named = new HashSet<>(involvedAgencies());
    named.addAll(initial.all(INVITED.name()));
    List<Option> agencies =
        target.caller().visibleAgencies(named).stream()
            .map(agency -> new Option(agency.id(), agency.name()))
            .sorted(Comparator.comparing(Option::label))
            .toList();
    return LearningRoute.singleStage(
        FormFlow.of(
                "learning/event.vm",
                target.layout(title),
                form -> new DetailsView(target, new CheckboxOptions(agencies)))
            .controls(TITLE, STARTS, VENUE, INVITED),
        initial,
        this::arrangement,
        done);
  }

  private LearningCommand arrangement(FormData data) {
    return new LearningCommand.ArrangeLearningMeeting(
        target.review().id(),
        target.event().map(SharedLearning::id),
        TITLE.find(data).orElse(""),
        VENUE.find(data).orElse(""),
        STARTS.get(data),
        data.all(INVITED.name()));
  }

  private List<String> involvedAgencies() {
    String review = target.review().id();
    Set<String> agencies = new LinkedHashSet<>();
    for (JournalEntry entry : target.learning().caseView().history()) {
      if (entry.event() instanceof AgencyEvent.AgenciesNamed named
          && named.review().equals(review)) {
        agencies.addAll(named.agencies());
      } else if (entry.event() instanceof AgencyEvent.AgenciesAsked asked
          && asked.review().equals(review)) {
        agencies.addAll(asked.agencies());
      }
    }
    return List.copyOf(agencies);
  }

  /** Asks before an event is cancelled. */
  LearningRoute cancel(SharedLearning event) {
    return LearningRoute.singleStage(
        FormFlow.of(
            "learning/cancel-event.vm",
            target.layout("Cancel this learning event?"),
            form -> view(event)),
        FormData.empty(),
        data -> new LearningCommand.CancelLearningMeeting(event.review(), event.id()),
        done);
  }

  /** Records which agencies came. */
  LearningRoute attendance(SharedLearning event) {
    List<String> recorded =
        event.agencies().stream()
            .filter(agency -> event.isAt(SharedLearning.Stage.HELD) && !agency.absent())
            .map(SharedLearning.AgencyStatus::agency)
            .toList();
    return LearningRoute.singleStage(
        FormFlow.of(
                "learning/attendance.vm", target.layout("Record attendance"), form -> view(event))
            .controls(ATTENDED),
        FormData.empty().with(ATTENDED.name(), recorded),
        data ->
            new LearningCommand.RecordLearningAttendance(
                event.review(), event.id(), data.all(ATTENDED.name())),
        done);
  }

  private EventView view(SharedLearning event) {
    return new EventView(
        target,
        event.title(),
        LondonTime.format(event.day()),
        new CheckboxOptions(event.agencies().stream().map(EventForms::withAttendee).toList()));
  }

  private static Option withAttendee(SharedLearning.AgencyStatus agency) {
    String attendee =
        agency
            .attendee()
            .map(named -> " (" + named.textOf(LearningEvent.ATTENDEE) + ")")
            .orElse("");
    return new Option(agency.agency(), agency.name() + attendee);
  }
}
