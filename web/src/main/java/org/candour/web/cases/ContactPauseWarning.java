package org.candour.web.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.contacts.ContactPause;

/**
 * View model of the warning that the family must not be approached.
 *
 * @param askedBy empty if it is not known
 * @param overdue whether the date to check it has passed
 * @param href where to change or end it; empty if the reader may not
 */
public record ContactPauseWarning(String askedBy, String checkOn, boolean overdue, String href) {

  /** Returns one warning, or none if the reader knows of no pause. */
  public static List<ContactPauseWarning> of(CaseView view) {
    LocalDate today = LondonTime.dayOf(view.assessment().about());
    return view
        .contactPause()
        .filter(pause -> view.erased().isEmpty())
        .map(
            pause ->
                new ContactPauseWarning(
                    pause.askedBy().map(who -> who.replaceFirst("\\.$", "")).orElse(""),
                    CaseDates.inSentence(pause.checkOn(), today),
                    pause.checkOn().isBefore(today),
                    view.canRecordProceedings() ? url(view) : ""))
        .stream()
        .toList();
  }

  /** Returns the warning if any of these steps reaches the family. */
  public static List<ContactPauseWarning> beside(CaseView view, Stream<Step> steps) {
    return steps.anyMatch(ContactPause::concerns) ? of(view) : List.of();
  }

  public static String url(CaseView view) {
    return CaseHeader.url(view) + "/pause";
  }
}
