package org.candour.web.meetings;

import org.candour.application.common.request.Caller;
import org.candour.web.common.Urls;

/** Where an item of ordinary business is shown on its meeting's page. */
public final class BusinessPanel {
  private BusinessPanel() {}

  /** Returns the URL of the meeting's page with this item open. */
  public static String url(Caller caller, String body, String meeting, String item) {
    return MeetingPage.address(caller, body, meeting) + Urls.of("business", item);
  }
}
