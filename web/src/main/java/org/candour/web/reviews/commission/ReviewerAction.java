package org.candour.web.reviews.commission;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Urls;

/** What can be done from the reviewer panel. The {@code form} parameter selects one. */
enum ReviewerAction {
  CANDIDATE("Add a candidate", FlashMessage.CANDIDATE_RECORDED),
  APPOINT("Appoint the reviewer", FlashMessage.REVIEWER_APPOINTED),
  INVITE("Invite the reviewer", FlashMessage.REVIEWER_APPOINTED),
  END("End the appointment", FlashMessage.REVIEWER_REMOVED),
  BUDGET("Set the budget", FlashMessage.COST_RECORDED),
  COST("Record a cost or credit", FlashMessage.COST_RECORDED),
  REQUEST("Send a written request", FlashMessage.REVIEWER_ASKED),
  REPLY("Reply to the request", FlashMessage.REVIEWER_REPLIED);

  private final String heading;
  private final FlashMessage confirmation;

  ReviewerAction(String heading, FlashMessage confirmation) {
    this.heading = heading;
    this.confirmation = confirmation;
  }

  static Optional<ReviewerAction> find(String code) {
    return Arrays.stream(values()).filter(action -> action.code().equals(code)).findFirst();
  }

  String heading() {
    return heading;
  }

  FlashMessage confirmation() {
    return confirmation;
  }

  /** Returns the URL of its form. */
  String url(CaseView view, String review, String entry) {
    return CaseHeader.url(view)
        + "/reviewer?form="
        + code()
        + "&review="
        + Urls.encode(review)
        + (entry.isEmpty() ? "" : "&entry=" + Urls.encode(entry));
  }

  private String code() {
    return name().toLowerCase(Locale.ROOT);
  }
}
