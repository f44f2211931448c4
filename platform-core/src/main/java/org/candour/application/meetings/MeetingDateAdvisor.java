package org.candour.application.meetings;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.cases.FollowingSteps;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/**
 * Warns about a proposed meeting date while it can still be changed: it has passed, is a
 * non-working day, or leaves no time for a step that must follow.
 */
record MeetingDateAdvisor(RequestContext request) {

  Map<LocalDate, List<String>> of(Assessment of, AgendaCommand.ListItem item, Set<LocalDate> days) {
    Map<LocalDate, List<String>> warningsByDay = new LinkedHashMap<>();
    for (LocalDate day : days) {
      List<String> warnings = new ArrayList<>(ofDay(day).toList());
      warnings.addAll(following(of, item.review(), item.step(), day).toList());
      if (!warnings.isEmpty()) {
        warningsByDay.put(day, warnings);
      }
    }
    return warningsByDay;
  }

  List<String> of(LocalDate day) {
    return ofDay(day).toList();
  }

  /** Returns the warnings for every case on the agenda that the caller can access. */
  List<String> of(MeetingView view, LocalDate day) {
    List<String> warnings = new ArrayList<>(ofDay(day).toList());
    view.status().items().stream()
        .filter(item -> item.concluded().isEmpty())
        .forEach(item -> warnings.addAll(of(item, day).toList()));
    return warnings;
  }

  private Stream<String> of(ItemStanding item, LocalDate day) {
    return request.caseById(item.caseId()).stream()
        .flatMap(
            row ->
                request.open(row).stream()
                    .flatMap(
                        openedCase ->
                            following(openedCase.assessment(), item.review(), item.step(), day))
                    .map(message -> "Case " + row.reference() + ": " + message));
  }

  private Stream<String> ofDay(LocalDate day) {
    if (day.isBefore(request.today())) {
      return Stream.of(
          LondonTime.format(day) + " has passed. No invitations are sent for a past meeting.");
    }
    return request.data().calendar().closed(day).stream()
        .map(why -> LondonTime.format(day) + " is not a working day: " + why + ".");
  }

  private static Stream<String> following(
      Assessment of, String review, String step, LocalDate day) {
    return of.review(review).stream()
        .flatMap(
            reviewStatus ->
                new FollowingSteps(reviewStatus, step).deadlinesLeftNoTime(day).stream())
        .map(
            due ->
                LondonTime.format(day)
                    + " leaves no time for “"
                    + due.stepName()
                    + "”, which must follow the meeting by "
                    + LondonTime.format(due.day())
                    + ".")
        .distinct();
  }
}
