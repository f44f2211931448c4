package org.candour.web.meetings.sitting;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.form.Option;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.engine.meetings.QuorumRecord;
import org.candour.engine.validation.KnownEntry;

/**
 * The points in a meeting at which someone can be said to have left, once outcomes are recorded.
 */
record DepartureTimes(MeetingScreen screen) {
  private static final String START = "start";

  /** Returns the choices; none while there is no outcome that a departure could come before. */
  List<Option> options() {
    List<Option> options = new ArrayList<>();
    for (AgendaEntry entry : screen.agenda()) {
      if (takenAt(entry.id()).isPresent()) {
        options.add(new Option(entry.id(), "After item " + entry.number()));
      }
    }
    if (!options.isEmpty()) {
      options.add(0, new Option(START, "Before any item was taken"));
    }
    return options;
  }

  /** On the day, no answer means just now. Afterwards it must be given, if there is a choice. */
  boolean accepts(String answer) {
    List<Option> options = options();
    return answer.isEmpty()
        ? options.isEmpty() || !screen.view().isOver(screen.now())
        : options.stream().anyMatch(option -> option.id().equals(answer));
  }

  /** Returns the time that an answer stands for, which is never before the person arrived. */
  Optional<EventTime> find(String answer, PersonId person) {
    EventTime arrived = screen.view().timeOfCorrection(person, false);
    return answer.equals(START)
        ? Optional.of(arrived)
        : takenAt(answer)
            .map(at -> at.isBefore(arrived.start()) ? arrived : new AtInstant(at.plusMillis(1)));
  }

  /** An outcome that was entered after the day has no time, so nothing can follow it. */
  private Optional<Instant> takenAt(String item) {
    Stream<EventTime> ofCase =
        screen.view().history().stream()
            .filter(
                entry ->
                    entry.event() instanceof AgendaEvent event
                        && event.item().equals(item)
                        && (event instanceof AgendaEvent.ItemConcluded
                            || event instanceof AgendaEvent.ItemDeferred))
            .map(entry -> entry.metadata().happened());
    Stream<EventTime> ofBusiness =
        screen
            .business()
            .flatMap(business -> business.item(item))
            .flatMap(found -> QuorumRecord.takingOf(found.item()))
            .map(KnownEntry::happened)
            .stream();
    return Stream.concat(ofCase, ofBusiness)
        .reduce((earlier, later) -> later)
        .filter(time -> !time.dayOnly())
        .map(EventTime::start)
        .filter(at -> !at.isBefore(screen.view().status().startsAt().start()));
  }
}
