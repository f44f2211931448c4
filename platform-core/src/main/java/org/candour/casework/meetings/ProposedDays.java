package org.candour.casework.meetings;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.casework.command.Command;
import org.candour.casework.request.Request;
import org.candour.engine.cases.Following;
import org.candour.engine.meetings.MeetingStanding.ItemStanding;
import org.candour.engine.progress.Assessment;
import org.candour.time.Civil;

/**
 * Warns about a proposed meeting date while it can still be changed: it is a non-working day, or
 * leaves no time for a step that must follow.
 */
record ProposedDays(Request request) {

  Map<LocalDate, List<String>> of(Assessment of, Command.ListItem item, Set<LocalDate> days) {
    Map<LocalDate, List<String>> said = new LinkedHashMap<>();
    for (LocalDate day : days) {
      List<String> its = new ArrayList<>(closed(day).toList());
      its.addAll(following(of, item.review(), item.step(), day).toList());
      if (!its.isEmpty()) {
        said.put(day, its);
      }
    }
    return said;
  }

  List<String> of(LocalDate day) {
    return closed(day).toList();
  }

  /** Returns the warnings for every case on the agenda that the caller can access. */
  List<String> of(MeetingView view, LocalDate day) {
    List<String> said = new ArrayList<>(closed(day).toList());
    view.standing().items().stream()
        .filter(item -> item.concluded().isEmpty())
        .forEach(item -> said.addAll(of(item, day).toList()));
    return said;
  }

  private Stream<String> of(ItemStanding item, LocalDate day) {
    return request.tx().cases().byId(request.partnership(), item.caseId()).stream()
        .flatMap(
            row ->
                request.open(row).stream()
                    .flatMap(its -> following(its.assessment(), item.review(), item.step(), day))
                    .map(says -> "Case " + row.reference() + ": " + says));
  }

  private Stream<String> closed(LocalDate day) {
    return request.data().calendar().closed(day).stream()
        .map(why -> Civil.words(day) + " is not a working day: " + why + ".");
  }

  private static Stream<String> following(
      Assessment of, String review, String step, LocalDate day) {
    return of.review(review).stream()
        .flatMap(its -> new Following(its, step).leftNoDay(day).stream())
        .map(
            due ->
                Civil.words(day)
                    + " leaves no day for “"
                    + due.stepName()
                    + "”, which has to follow"
                    + due.day().map(last -> " by " + Civil.words(last)).orElse("")
                    + ".")
        .distinct();
  }
}
