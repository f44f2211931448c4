package org.candour.engine.access;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Body;
import org.candour.domain.body.Register;
import org.candour.domain.body.Seat;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewRoles;

/**
 * Whom a case concerns, by codes that also say which parties a person is of ({@link
 * AccessProfile}). Lists of cases are kept by them, so that a case is in somebody's list exactly
 * when it opens for them.
 *
 * @param readers the full readers of each review, whose lists show all of its deadlines. A review
 *     has none while a pair of blind steps is incomplete, because a deadline can reveal an outcome
 * @param excluded from whom it is kept, whatever they are
 */
public record Parties(List<Party> all, Map<String, List<Party>> readers, Set<PersonId> excluded) {
  /** Starts the code of the family's lead contact, who does not act for an agency by being that. */
  public static final String FAMILY_LEAD = "lead:";

  private static final String POST = "post:";
  private static final String COMMISSION = "commission:";

  public Parties {
    all = List.copyOf(all);
    readers = Map.copyOf(readers);
    excluded = Set.copyOf(excluded);
  }

  /**
   * A party to a case.
   *
   * @param code starts with {@code post:}, {@code body:}, {@code seat:}, {@code lead:} or {@code
   *     person:}; or, for an agency, {@code contact:} or {@code answers:} with a person, {@code
   *     contact:} or {@code asked:} for stand-ins, and {@code agency:} for legacy agency-wide
   *     access. Body and seat codes include the framework version that defines the membership
   * @param why a description of the party's involvement
   * @param until the last day it applies; empty if open-ended
   */
  public record Party(String code, String why, Optional<LocalDate> until) {
    boolean appliesOn(LocalDate day) {
      return until.map(last -> !day.isAfter(last)).orElse(true);
    }
  }

  /** Returns the codes of an agency's stand-ins, which apply until a contact is set. */
  public Set<String> deputiesFor(String agency) {
    return all.stream()
        .map(Party::code)
        .filter(code -> isStandIn(code, agency))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether these codes of a case's parties include an agency's stand-ins. */
  public static boolean hasStandIns(Set<String> codes, String agency) {
    return codes.stream().anyMatch(code -> isStandIn(code, agency));
  }

  private static boolean isStandIn(String code, String agency) {
    return code.equals(contact(agency))
        || code.equals(fallback(agency))
        || code.startsWith(fallback(agency) + "/");
  }

  /** Returns the codes in this case by which a person could answer for an agency. */
  Set<String> answeringFor(String agency, PersonId person) {
    Set<String> codes = new TreeSet<>(deputiesFor(agency));
    Set<String> named =
        Set.of(contact(agency, person), representative(agency, person), agency(agency));
    all.stream().map(Party::code).filter(named::contains).forEach(codes::add);
    return codes;
  }

  static String post(String post) {
    return POST + post;
  }

  /** The code for everyone who had a role at an agency while that alone gave access. */
  static String agency(String agency) {
    return "agency:" + agency;
  }

  /** The code for an agency's contact in a case, valid while they remain at the agency. */
  public static String contact(String agency, PersonId person) {
    return contact(agency) + "/" + person.value();
  }

  /**
   * The code for a person who represents an agency in a case, valid while they remain at the
   * agency.
   */
  static String representative(String agency, PersonId person) {
    return "answers:" + agency + "/" + person.value();
  }

  /** The code for the holders of the policy's contact post at an agency. */
  static String contact(String agency) {
    return "contact:" + agency;
  }

  /**
   * The code for the stand-ins of an agency without a contact post, when no body decides the
   * review.
   */
  static String fallback(String agency) {
    return "asked:" + agency;
  }

  /**
   * The code for the stand-ins when this body decides the review: its members from that agency, if
   * there are any.
   */
  static String fallback(String agency, String body, int version) {
    return fallback(agency) + "/" + body + "@" + version;
  }

  /** The code for the reviewer who was appointed to one review. */
  static String commission(HoldsReviewRole role) {
    return COMMISSION + role.commission();
  }

  /** The codes of those who hold a post in one review. */
  static Stream<String> holders(ReviewRoles roles, String post) {
    return roles.holdings(post).stream()
        .map(holding -> holding instanceof HoldsReviewRole role ? commission(role) : post(post));
  }

  /** Returns the codes of a review's reviewer. */
  public static Set<String> reviewers(ReviewRoles roles) {
    return roles.post().stream()
        .flatMap(post -> holders(roles, post))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns those of a person's codes that can make them the reviewer of a review. */
  public static Set<String> ofReviewer(AccessProfile person, Register register) {
    return person.parties().stream()
        .filter(
            code ->
                code.startsWith(COMMISSION)
                    || (code.startsWith(POST)
                        && register.isPerReview(new HoldsPost(code.substring(POST.length())))))
        .collect(Collectors.toSet());
  }

  /** The code for the holder of a seat. An unconditional seat uses the code of the whole body. */
  static String member(Body body, Seat seat, int version) {
    return seat.onlyWhen().isEmpty()
        ? body(body.id(), version)
        : seat(body.id(), seat.id(), version);
  }

  static String person(PersonId person) {
    return "person:" + person.value();
  }

  /** Returns the code by which a person is the family's lead contact. */
  public static String familyLead(PersonId person) {
    return FAMILY_LEAD + person.value();
  }

  static String body(String body, int version) {
    return "body:" + body + "@" + version;
  }

  static String seat(String body, String seat, int version) {
    return "seat:" + body + "/" + seat + "@" + version;
  }

  /** The code for the member whose seat chairs a body. Their deputy does not have it. */
  static String chair(String body, int version) {
    return seat(body, "*chair", version);
  }
}
