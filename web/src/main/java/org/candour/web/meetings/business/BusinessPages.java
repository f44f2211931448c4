package org.candour.web.meetings.business;

import jakarta.ws.rs.BadRequestException;
import java.util.List;
import org.candour.application.meetings.business.BusinessView;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.candour.web.meetings.MeetingPage;

/** The layout and URLs of the pages about a meeting's ordinary business. */
public final class BusinessPages {
  private BusinessPages() {}

  /** Returns the journal entry that a form's hidden field refers to. */
  public static long sequence(FormData form) {
    if (!form.text("place").matches("\\d{1,9}")) {
      throw new BadRequestException();
    }
    return Long.parseLong(form.text("place"));
  }

  static FormData without(FormData data, List<String> fields) {
    FormData rest = data;
    for (String field : fields) {
      rest = rest.with(field, List.of());
    }
    return rest;
  }

  public static Page layout(BusinessView view, String title) {
    return MeetingPage.subpage(
        view.caller(), Link.to(view.meeting().bodyName(), meetingUrl(view)), title);
  }

  public static String meetingUrl(BusinessView view) {
    return MeetingPage.address(view.caller(), view.meeting().body(), view.meeting().meeting());
  }

  public static String itemUrl(BusinessView view, BusinessView.Item item) {
    return MeetingPage.businessUrl(
        view.caller(), view.meeting().body(), view.meeting().meeting(), item.item().id());
  }

  public static String caption(BusinessView view) {
    return view.meeting().bodyName() + ", " + view.meeting().startsAt().displayText();
  }
}
