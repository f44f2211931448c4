package org.candour.application.reviews.reports;

import java.util.List;
import java.util.Optional;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.documents.Comments;

/**
 * The comments on a review's report, as shown to one of its readers.
 *
 * @param asked those in the deciding group who can read it now
 * @param copy empty if none has been sent
 */
public record ReportCommentsView(ReportView report, List<PersonId> asked, Optional<Copy> copy) {
  /** The report as it was sent for comment. Only an erasure or a restriction changes it. */
  public record Copy(
      Comments.Round round, String subtitle, List<Passage> opening, List<ReportSection> sections) {
    public int version() {
      return round.event().version();
    }
  }

  /** Whether the reader may comment on the copy. */
  public boolean canComment() {
    return copy.isPresent()
        && report.takesComments()
        && (report.canSendForComment() || asked.contains(report.reader()));
  }

  /** Whether the reader may reply that they have no comments on it. */
  public boolean canDecline() {
    return canComment()
        && (report.canSendForComment()
            || !report.comments().hasReplied(report.reader(), copy.orElseThrow().version()));
  }

  /** Names those who have yet to reply to the latest round, for the people who edit the report. */
  public List<String> awaited(Comments.Round round) {
    Comments comments = report.comments();
    return asked.stream()
        .filter(person -> report.canEdit() && comments.latestRound().equals(Optional.of(round)))
        .filter(person -> !comments.hasReplied(person, round.event().version()))
        .map(report::nameOf)
        .toList();
  }

  /** Whether a later copy has been sent than the one that a comment is on. */
  public static boolean isOnReplacedVersion(ReportView report, Comments.Comment comment) {
    return report
        .comments()
        .latestRound()
        .filter(round -> round.event().version() > comment.event().version())
        .isPresent();
  }
}
