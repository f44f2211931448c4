package org.candour.web.meetings.minutes;

import jakarta.inject.Inject;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.application.meetings.minutes.MinutesService;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.candour.web.records.erasure.AbstractErasureController;
import org.candour.web.records.erasure.ErasureForm;
import org.candour.web.records.erasure.ErasureForm.Answer;
import org.candour.web.records.erasure.ErasureForm.Subject;

/**
 * Erases notes from minutes that have been sent. Text generated from the journal is erased at its
 * source.
 */
@Path("p/{partnership}/meetings/{body}/{meeting}/minutes/versions/{version: [0-9]{1,6}}/erase")
public class MinutesErasureController extends AbstractErasureController<MinutesView> {
  @Inject MinutesService minutesService;

  @PathParam("version")
  int version;

  @Override
  protected MinutesView open() {
    return found(
        minutesService
            .view(user(), body, meeting, Optional.of(version))
            .filter(MinutesView::canErase));
  }

  @Override
  protected ErasureScope scope() {
    return new ErasureScope.Meeting(body, meeting);
  }

  @Override
  protected Page layout(MinutesView view) {
    return MinutesPage.layout(view, "Erase notes");
  }

  @Override
  protected Outcome<?> erase(
      MinutesView view, ErasureCommand.Erase command, CommandOptions options) {
    return meetingService.execute(view.caller().user(), body, meeting, command, options);
  }

  @Override
  protected String returnUrl(MinutesView view, ErasureForm form) {
    return MinutesPage.address(view);
  }

  @Override
  protected ErasureForm buildForm(MinutesView view, FormData formData) {
    MinutesView.Sending sent = found(view.sent());
    String address = MinutesPage.version(MinutesPage.address(view), view.version());
    return new ErasureForm(
        new Subject(
            view.bodyName(),
            sent.sequence(),
            MinutesPaper.title(view),
            "Sent on " + LondonTime.format(sent.at()),
            "The attendance and decisions are kept.",
            "To fix a mistake, correct the minutes instead.",
            address + "/erase",
            address,
            ""),
        answers(view, sent.sequence()),
        formData);
  }

  private static List<Answer> answers(MinutesView view, long sequence) {
    return view.parts().stream()
        .filter(MinutesPart::kept)
        .map(part -> new Answer(sequence, part.id(), part.title(), part.text()))
        .toList();
  }
}
