package org.candour.domain.body;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.rule.Sentence;

/**
 * A partnership's agencies and posts, looked up by id. The display name of an unlisted id is
 * derived from the id itself.
 */
public record Register(List<Agency> agencies, List<Post> posts) {
  public Register {
    agencies = List.copyOf(agencies);
    posts = List.copyOf(posts);
  }

  public Optional<Agency> agency(String id) {
    for (Agency agency : agencies) {
      if (agency.id().equals(id)) {
        return Optional.of(agency);
      }
    }
    return Optional.empty();
  }

  public Optional<Post> post(String id) {
    for (Post post : posts) {
      if (post.id().equals(id)) {
        return Optional.of(post);
      }
    }
    return Optional.empty();
  }

  public String agencyName(String id) {
    if (id.equals(Appointment.NO_AGENCY)) {
      return "No agency";
    }
    return agency(id)
        .map(Agency::name)
        .or(
            () ->
                successorOf(id)
                    .map(next -> next.name() + " (formerly " + next.tookOver().get(id) + ")"))
        .orElseGet(() -> Sentence.ofId(id));
  }

  /** Names an organisation by the policy's agency above it. One school could lead to the child. */
  public String policyAgencyName(String id) {
    return agencyName(agency(id).flatMap(Agency::parent).orElse(id));
  }

  /** Returns the agency into which a former agency has merged. */
  public Optional<Agency> successorOf(String id) {
    return agencies.stream().filter(agency -> agency.tookOver().containsKey(id)).findFirst();
  }

  /** Returns whether an appointment is to a post that is filled review by review. */
  public boolean isPerReview(Holding holding) {
    return holding instanceof HoldsReviewRole
        || (holding instanceof HoldsPost held
            && post(held.post()).filter(Post::perReview).isPresent());
  }

  public String postName(String id) {
    return post(id).map(Post::name).orElseGet(() -> Sentence.ofId(id));
  }

  /**
   * Returns whether a post's name mentions its agency, in full or abbreviated, as "Nurse, Board"
   * does for "North Board".
   */
  public static boolean mentionsAgency(String post, String agency) {
    int comma = post.lastIndexOf(',');
    return post.contains(agency)
        || (comma > 0 && agency.contains(post.substring(comma + 1).strip()));
  }

  /** Returns the possessive form, such as "the council's", to follow "this turn is". */
  String possessive(ChairTurn turn) {
    return turn.nameInSentence(this) + "'s";
  }

  /** Returns the agency's tags, which also apply to its people. */
  public Set<String> tagsOf(String agencyId) {
    return agency(agencyId).map(Agency::tags).orElse(Set.of());
  }

  /** Returns whether an agency, or the one that an organisation is listed under, is a neighbour. */
  public boolean isOutsidePartnership(String id) {
    return agency(agency(id).flatMap(Agency::parent).orElse(id))
        .filter(Agency::isOutsidePartnership)
        .isPresent();
  }
}
