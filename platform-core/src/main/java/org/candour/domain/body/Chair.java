package org.candour.domain.body;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.rule.Sentence;

/**
 * The result of evaluating a chair rule: who may chair, and why.
 *
 * @param posts the posts that may chair; while case facts are unknown, all posts that are still
 *     possible
 * @param agency the agency whose turn it is
 * @param seat the seat whose member chairs
 * @param mayStay the holders whose turn has ended but who may continue if a reason is given
 * @param vice the vice-chair, who chairs when no eligible chair is present
 * @param nobodyElse if true, no substitute may chair; otherwise the attendees choose one of their
 *     number for the meeting
 */
public record Chair(
    State state,
    Set<String> posts,
    Optional<String> agency,
    Optional<Seat> seat,
    String message,
    Set<ChairTurn> mayStay,
    Optional<Chair> vice,
    boolean nobodyElse) {
  public Chair {
    posts = Set.copyOf(posts);
    mayStay = Set.copyOf(mayStay);
  }

  /** Creates a chair with no vice-chair and no option to continue after the turn ends. */
  public Chair(State state, Set<String> posts, Optional<String> agency, String message) {
    this(state, posts, agency, Optional.empty(), message, Set.of(), Optional.empty(), false);
  }

  static Chair open(State state, String message) {
    return new Chair(state, Set.of(), Optional.empty(), message);
  }

  static Chair of(ChairTurn turn, String message) {
    Set<String> posts = turn.post() ? Set.of(turn.id()) : Set.of();
    Optional<String> agency = turn.post() ? Optional.empty() : Optional.of(turn.id());
    return new Chair(State.SET, posts, agency, message);
  }

  static Chair of(Seat seat, String message) {
    return new Chair(
        State.SET,
        Set.of(),
        Optional.empty(),
        Optional.of(seat),
        message,
        Set.of(),
        Optional.empty(),
        false);
  }

  Chair withMayStay(Set<ChairTurn> others) {
    return new Chair(state, posts, agency, seat, message, others, vice, nobodyElse);
  }

  Chair withVice(Chair second) {
    String both =
        message
            + " If the chair is absent, the vice-chair takes over: "
            + Sentence.uncapitalise(second.message);
    return new Chair(state, posts, agency, seat, both, mayStay, Optional.of(second), nobodyElse);
  }

  /** Returns a copy for which the attendees may not choose a substitute. */
  Chair withoutSubstitute() {
    String both = message + " No one else can chair in their absence.";
    return new Chair(state, posts, agency, seat, both, mayStay, vice, true);
  }

  /** Whether the chair has been determined. */
  public enum State {
    SET,
    /** Not specified by the framework; any attendee may chair. */
    NOT_SET,
    /** Depends on an unanswered fact. */
    NOT_KNOWN
  }

  /** Returns whether the attendee may chair. Always true if the chair is not set. */
  public boolean allows(Attendee attendee) {
    return state == State.NOT_SET
        || attendee.posts().stream().anyMatch(posts::contains)
        || (seat.isPresent()
            && attendee.as() == AttendanceClass.MEMBER
            && attendee.seat().equals(seat.map(Seat::id)))
        || (agency.isPresent()
            && attendee.as().seated()
            && attendee.terms().countsOrVotes()
            && agency.equals(attendee.agency()));
  }

  /**
   * Returns whether the attendee may chair, given who is present. The vice-chair may do so only
   * when no eligible chair is present.
   */
  public boolean allows(Attendee attendee, List<Attendee> present) {
    return allows(attendee)
        || (vice.map(second -> second.allows(attendee)).orElse(false)
            && present.stream().noneMatch(this::allows));
  }

  /**
   * Returns whether the attendees choose the chair: the framework specifies a chair, no eligible
   * person is present and substitutes are not forbidden.
   */
  public boolean leavesChoice(List<Attendee> present) {
    return state != State.NOT_SET
        && !nobodyElse
        && present.stream().noneMatch(attendee -> allows(attendee, present));
  }

  /** Returns whether the attendees may choose this person as chair, which requires a seat. */
  public boolean mayBeChosen(Attendee attendee, List<Attendee> present) {
    return attendee.as().seated() && attendee.seat().isPresent() && leavesChoice(present);
  }

  /**
   * Returns whether the designated chair is standing aside, given the posts and agencies of the
   * attendees who stand aside.
   */
  public boolean standsAside(Set<ChairTurn> aside) {
    boolean everybody = state == State.NOT_KNOWN && posts.isEmpty();
    return aside.stream()
        .anyMatch(
            turn ->
                everybody
                    || (turn.post()
                        ? posts.contains(turn.id())
                        : agency.filter(turn.id()::equals).isPresent()));
  }

  /** Returns whether the attendee's turn has ended but they may continue if a reason is given. */
  public boolean mayStay(Attendee attendee) {
    return mayStay.stream().anyMatch(turn -> turn.belongsTo(attendee));
  }

  /** Returns the reason the attendee may not chair, or empty if they may. */
  public Optional<String> refusal(Attendee attendee) {
    return allows(attendee)
        ? Optional.empty()
        : Optional.of(attendee.shownAs() + " cannot chair. " + message);
  }
}
