package org.candour.domain.quorum;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/**
 * Whether a meeting is quorate, with a plain explanation.
 *
 * @param needs the requirements, met or not; if no quorum is set, those of the recommendation
 * @param notCounted the attendees who do not count
 */
public record QuorumVerdict(
    State state,
    String message,
    List<QuorumRequirement> needs,
    List<UncountedAttendee> notCounted) {
  /** How the explanation of an unmet quorum begins. */
  public static final String NOT_QUORATE = "Not quorate";

  static final String NOT_SET = "Quorum is not set in the policy.";

  public QuorumVerdict {
    needs = List.copyOf(needs);
    notCounted = List.copyOf(notCounted);
  }

  public enum State {
    QUORATE,
    NOT_QUORATE,
    /** The framework sets no quorum, so nothing is refused for lack of one. */
    NOT_SET
  }

  /** Returns whether the quorum allows business to proceed. */
  public boolean allows() {
    return state != State.NOT_QUORATE;
  }

  /** Describes who is needed to meet each unmet requirement. */
  public List<String> missing() {
    return needs().stream().filter(need -> !need.met()).map(QuorumRequirement::toMend).toList();
  }

  /**
   * Returns the verdict when no seat holder is present, in which case nothing can be decided
   * whatever the quorum.
   */
  public QuorumVerdict withNoMembersPresent() {
    if (allows()) {
      return new QuorumVerdict(
          State.NOT_QUORATE,
          "No members are recorded as present. " + message,
          state == State.NOT_SET ? List.of() : needs, // a recommendation is not a requirement
          notCounted);
    }
    return this;
  }

  /** Returns the verdict for business that decides nothing, which only a set quorum can fail. */
  public QuorumVerdict forDiscussion() {
    return needs.isEmpty() ? of(needs, notCounted) : this;
  }

  static QuorumVerdict of(List<QuorumRequirement> needs, List<UncountedAttendee> notCounted) {
    if (needs.isEmpty()) {
      return new QuorumVerdict(State.NOT_SET, NOT_SET, needs, notCounted);
    }
    boolean met = needs.stream().allMatch(QuorumRequirement::met);
    return new QuorumVerdict(
        met ? State.QUORATE : State.NOT_QUORATE, explain(met, needs), needs, notCounted);
  }

  private static String explain(boolean met, List<QuorumRequirement> needs) {
    List<String> sentences = new ArrayList<>();
    sentences.add((met ? "Quorate" : NOT_QUORATE) + headline(needs) + ".");
    needs.stream()
        .filter(n -> met ? !n.representative() : !n.met())
        .map(QuorumRequirement::message)
        .forEach(sentences::add);
    // A missing representative has been named already, but a number of members must be worked out.
    if (needs.stream().anyMatch(n -> !n.met() && !n.representative())) {
      List<String> missing =
          needs.stream().filter(n -> !n.met()).map(QuorumRequirement::toMend).toList();
      sentences.add("To become quorate you need " + Sentence.and(missing) + ".");
    }
    return String.join(" ", sentences);
  }

  private static String headline(List<QuorumRequirement> needs) {
    long asked = needs.stream().filter(QuorumRequirement::representative).count();
    long here = needs.stream().filter(n -> n.representative() && n.met()).count();
    String noun = Plural.choose(asked, " representative ", " representatives ");
    return asked == 0
        ? ""
        : ": "
            + here
            + " of "
            + asked
            + " required"
            + noun
            + Plural.choose(here, "is present", "are present");
  }
}
