package org.candour.web.meetings.business;

import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.BusinessView;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.OnDate;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.meetings.BusinessPanel;
import org.candour.web.meetings.MeetingPage;

/** Base controller for the pages about one meeting's ordinary business. */
@Controller
public abstract class AbstractBusinessController extends AbstractController {

  @Inject BusinessService businessService;

  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  BusinessView open() {
    return businessService.view(user(), body, meeting).orElseThrow(NotFoundException::new);
  }

  /** Executes a command, or shows the form again with the reasons at their fields. */
  Response execute(
      BusinessView view,
      BusinessCommand command,
      CommandOptions options,
      String url,
      FlashMessage message,
      BiFunction<Integer, List<Reason>, Response> again) {
    return OutcomePage.of(
        businessService.execute(view.caller().user(), body, meeting, command, options),
        after -> PageResponses.redirectTo(url, message),
        again);
  }

  /** The controls of these pages have the names of the fields that the engine reports. */
  static List<FieldError> errors(List<Reason> reasons, String... controls) {
    return reasons.stream()
        .map(
            reason ->
                FieldError.of(
                    reason, reason.field().filter(List.of(controls)::contains).orElse("")))
        .toList();
  }

  /** What happened at a meeting is a report once its day is over. */
  static CommandOptions atMeeting(BusinessView view, FormData form) {
    CommandOptions sent = CommandOptionFields.options(form);
    return view.isOver()
        ? new CommandOptions(
                EntryBasis.REPORT,
                Optional.of(new OnDate(view.meeting().startsAt().day())),
                sent.why(),
                sent.seen(),
                sent.key())
            .confirmingMatches(form.matchReason())
        : sent;
  }

  static long sequence(FormData form) {
    if (!form.text("place").matches("\\d{1,9}")) {
      throw new BadRequestException();
    }
    return Long.parseLong(form.text("place"));
  }

  static Page layout(BusinessView view, String title) {
    return MeetingPage.subpage(
        view.caller(), Link.to(view.meeting().bodyName(), meetingUrl(view)), title);
  }

  static String meetingUrl(BusinessView view) {
    return MeetingPage.address(view.caller(), view.meeting().body(), view.meeting().meeting());
  }

  static String itemUrl(BusinessView view, BusinessView.Item item) {
    return BusinessPanel.url(
        view.caller(), view.meeting().body(), view.meeting().meeting(), item.item().id());
  }

  static String caption(BusinessView view) {
    return view.meeting().bodyName() + ", " + view.meeting().startsAt().displayText();
  }
}
