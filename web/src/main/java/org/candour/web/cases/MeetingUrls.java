package org.candour.web.cases;

import org.candour.application.cases.CaseView;
import org.candour.web.common.Urls;

/** The URLs by which a case leads to one of its meetings. */
public final class MeetingUrls {
  private MeetingUrls() {}

  /** Opens the case's own item. The meeting's URL would open whichever case is next to be taken. */
  public static String item(CaseView view, CaseView.MeetingLink link) {
    return meeting(view, link) + Urls.of("items", link.item());
  }

  /** Names the case, so that sending the pack can lead to its next task. */
  public static String pack(CaseView view, CaseView.MeetingLink link) {
    return meeting(view, link) + "/packs?case=" + Urls.encode(view.reference());
  }

  public static String meeting(CaseView view, CaseView.MeetingLink link) {
    return Urls.inPartnership(view.caller(), "meetings", link.body(), link.meeting());
  }
}
