package org.candour.web.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.FamilyMember;

/**
 * Says whom a notice is about. Names are added when it is shown, and never stored with its task.
 */
public final class NoticeText {
  private NoticeText() {}

  /** Returns whom it is about, then when each earlier notice was given. */
  public static List<String> briefing(StepStatus notice, CaseView view) {
    List<String> notes = new ArrayList<>(about(notice, view).toList());
    notice
        .schedule()
        .withdrawn()
        .ifPresent(
            when ->
                notes.add(
                    "The publication was withdrawn on " + LondonTime.format(when.day()) + "."));
    notice.earlier().forEach(earlier -> notes.add(given(earlier, view)));
    if (!notice.isDone()
        && !notice.subjects().isEmpty()
        && notice.step() instanceof Step.Obligation duty
        && !duty.recipientNames().isEmpty()) {
      notes.add(
          "A notice covers only what was known on the day it was given. This task stays open for anything later.");
    }
    return notes;
  }

  private static Stream<String> about(StepStatus notice, CaseView view) {
    return view.family().subjects().stream()
        .filter(subject -> notice.subjects().contains(subject.id()))
        .map(subject -> about(subject, view.family().distinctName(subject), notice));
  }

  private static String about(FamilyMember subject, String name, StepStatus notice) {
    EventTime known = notice.schedule().deaths().get(subject.id());
    if (known == null) {
      return "About " + name + (subject.hasDied() && !notice.isDone() ? ", who has died." : ".");
    }
    String date =
        subject
            .diedOn()
            .map(day -> (day instanceof Value.Partly ? " in " : " on ") + day.displayText())
            .orElse("");
    return "About the death of "
        + name
        + date
        + ", which became known on "
        + LondonTime.format(known.day())
        + ".";
  }

  private static String given(StepStatus earlier, CaseView view) {
    List<StepDeadline> binding =
        earlier.due().stream().filter(due -> !due.target() && due.dueBefore().isPresent()).toList();
    String timeliness =
        binding.stream()
            .filter(due -> due.state() == StepDeadline.State.MET_LATE)
            .min(StepDeadline.SOONEST)
            .map(
                due ->
                    ", "
                        + due.late(view.assessment().about())
                            .map(by -> by + " late")
                            .orElse("late"))
            .orElse(binding.isEmpty() ? "" : ", on time");
    return "An earlier notice was given"
        + earlier.knownDate().map(when -> " on " + LondonTime.format(when.day())).orElse("")
        + timeliness
        + ".";
  }
}
