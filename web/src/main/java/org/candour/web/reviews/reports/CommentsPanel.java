package org.candour.web.reviews.reports;

import java.util.List;
import org.candour.application.reviews.reports.ReportView;
import org.candour.engine.documents.Comments;
import org.candour.web.reviews.comments.CommentThread;

/**
 * View model of the way to a report's comments, on its own page and in its editor.
 *
 * @param link the words of the link; empty if there is nothing to read or send
 * @param unanswered the comments that the signer should see before signing
 */
public record CommentsPanel(String link, String href, List<CommentThread.CommentLine> unanswered) {
  static CommentsPanel of(ReportView report) {
    Comments comments = report.comments();
    String link = "";
    if (!comments.rounds().isEmpty() || !comments.all().isEmpty()) {
      link =
          comments.unanswered() == 0
              ? "Comments"
              : "Comments (" + comments.unanswered() + " not answered)";
    } else if (report.canSendForComment()) {
      link = "Send for comment";
    }
    return new CommentsPanel(
        link,
        ReportCommentsPage.url(report),
        comments.all().stream()
            .filter(Comments.Comment::awaitsAnswer)
            .map(comment -> CommentThread.line(ReportCommentsPage.reader(report), comment))
            .toList());
  }
}
