package org.candour.web.cases;

import org.candour.application.cases.CaseView;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;

/**
 * A deadline that was missed in work that has since been reopened or replaced.
 *
 * @param dates when it was first due, and when it was done
 */
public record LateWorkLine(String name, String dates, DueLabel tag) {
  public static LateWorkLine of(StepDeadline due, CaseView view) {
    String agency = due.agency().map(id -> due.responsiblePartyName() + ": ").orElse("");
    String done =
        due.met().map(when -> " Done on " + LondonTime.format(when.day()) + ".").orElse("");
    return new LateWorkLine(
        agency + due.stepName(),
        "First due on " + LondonTime.format(due.firstDay().orElseThrow()) + "." + done,
        DueLabel.of(due, view.assessment().about()));
  }
}
