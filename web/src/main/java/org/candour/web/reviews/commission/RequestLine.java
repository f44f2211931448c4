package org.candour.web.reviews.commission;

import java.util.Comparator;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.commission.Commission;

/**
 * A written request to the reviewer, with its reply.
 *
 * @param status the text of its tag
 * @param reply empty until there is one
 * @param replyUrl empty unless the user can reply
 */
public record RequestLine(
    String text,
    String sent,
    String status,
    String colour,
    String reply,
    String replied,
    String replyUrl) {

  /** Returns a review's requests: those awaiting a reply first, then the newest. */
  public static List<RequestLine> all(CaseView view, CommissionView.OfReview review) {
    return review.commission().requests().stream()
        .sorted(
            Comparator.<Commission.Request, Boolean>comparing(
                    request -> request.reply().isPresent())
                .thenComparing(request -> -request.asked().place()))
        .map(request -> of(view, review, request))
        .toList();
  }

  private static RequestLine of(
      CaseView view, CommissionView.OfReview review, Commission.Request request) {
    boolean open = request.reply().isEmpty();
    boolean late =
        open
            && request
                .by()
                .filter(LondonTime.dayOf(view.assessment().about())::isAfter)
                .isPresent();
    String duePrefix = late ? "Overdue: was due " : "Due ";
    String dueStatus =
        request.by().map(day -> duePrefix + LondonTime.format(day)).orElse("Awaiting a reply");
    String dueColour = late ? "red" : "blue";
    return new RequestLine(
        request.asked().text(),
        byline(view, request.asked()),
        open ? dueStatus : "Answered",
        open ? dueColour : "green",
        request.reply().map(Commission.Message::text).orElse(""),
        request.reply().map(reply -> byline(view, reply)).orElse(""),
        open && review.canReply(view)
            ? ReviewerAction.REPLY.url(view, review.id(), Long.toString(request.asked().place()))
            : "");
  }

  private static String byline(CaseView view, Commission.Message message) {
    return PersonNames.nameOf(view.names(), message.author())
        + ", "
        + LondonTime.format(message.day());
  }
}
