package org.candour.application.reviews.documents;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.files.FileView;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.DocumentVersion;

/**
 * One document of a review, as far as a user may see it.
 *
 * @param versions oldest first
 * @param rounds the circulations for comment, oldest first
 * @param replaced the versions with comments that a later one has replaced, even if the user can no
 *     longer read them
 * @param mayManage whether the user may attach a version, circulate it and answer comments
 * @param toCommentOn the versions on which the user may comment, oldest first
 * @param publicRelease the id of its publication, while anyone can read that on the public page
 */
public record DocumentView(
    String review,
    ReviewDocument document,
    List<Version> versions,
    List<Round> rounds,
    List<Comments.Comment> comments,
    Set<Integer> replaced,
    FactCheckView factCheck,
    boolean mayManage,
    List<Integer> toCommentOn,
    Optional<String> publicRelease) {

  /** The sign-off status of a version. */
  public enum Status {
    /** The latest version, which has yet to be signed off. */
    DRAFT,
    SIGNED_OFF,
    /** Attached after the version that is signed off. */
    NOT_SIGNED_OFF,
    REPLACED,
    /** The latest version of a document that needs no sign-off. */
    CURRENT
  }

  /**
   * A version.
   *
   * @param decisions the decisions that name it, oldest first
   */
  public record Version(
      DocumentVersion version,
      Status status,
      FileView.State state,
      String by,
      List<Decision> decisions) {}

  /** A step that signed a version off or sent it back, or the reply that it came with. */
  public record Decision(String step, String outcome, LocalDate on) {}

  /**
   * A circulation.
   *
   * @param bodies the names of the bodies
   * @param awaited the names of the members who have yet to reply; only for those who manage it
   */
  public record Round(Comments.Round round, List<String> bodies, List<String> awaited) {}

  public Optional<Version> approved() {
    return versions.stream().filter(version -> version.status() == Status.SIGNED_OFF).findFirst();
  }

  /** Returns the newest version that has not been erased. */
  public Optional<Version> latest() {
    return versions.stream()
        .filter(version -> !version.version().isErased())
        .reduce((earlier, later) -> later);
  }

  /** Whether a comment is on a version that a later one has replaced. */
  public boolean isOnReplacedVersion(Comments.Comment comment) {
    return replaced.contains(comment.event().version());
  }

  public long unanswered() {
    return comments.stream().filter(Comments.Comment::awaitsAnswer).count();
  }

  /** Whether the user may send a version for comment. */
  public boolean canCirculate() {
    return mayManage && !document.rules().commentsFrom().isEmpty();
  }
}
