package org.candour.web.cases.overview;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.meetings.packs.ProceedingsAnswer;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.ContactCard;

/**
 * View model of the parallel proceedings on a case's overview.
 *
 * @param href where to add an update; empty if the reader may not
 */
public record ProceedingsCard(List<Line> lines, String href) {

  /**
   * One answer. Absent texts are empty.
   *
   * @param source who gave it, and when
   */
  public record Line(String title, ContactCard contact, String text, String source) {}

  public static ProceedingsCard of(CaseView view) {
    return new ProceedingsCard(
        ProceedingsAnswer.in(view).stream().map(ProceedingsCard::line).toList(),
        view.canRecordProceedings() ? CaseHeader.url(view) + "/proceedings" : "");
  }

  private static Line line(ProceedingsAnswer answer) {
    return new Line(
        answer.title(),
        new ContactCard(answer.contact(), "", answer.telephone()),
        answer.text(),
        answer.source()
            + (answer.date().isEmpty()
                ? ", date not recorded"
                : ", as at " + LondonTime.shorten(answer.date())));
  }
}
