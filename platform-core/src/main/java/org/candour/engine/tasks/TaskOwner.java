package org.candour.engine.tasks;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.StepDeadline;

/**
 * The one party that a task belongs to: the business unit, a role, an agency or a person.
 *
 * @param code a stable code, by which lists find a user's tasks
 * @param name the name as used in a sentence. A person goes by their part, such as "the author"
 */
public record TaskOwner(String code, String name) {

  public static final TaskOwner BUSINESS_UNIT = new TaskOwner("business unit", "the business unit");

  private static final String PERSON = "person:";
  private static final String ARTICLE = "the ";
  private static final Set<String> UNNAMED_PARTIES =
      Set.of("involved", "every", "outside", "referrer");

  /** Returns who does the work that a policy gives to a party. */
  public static TaskOwner of(Owner party) {
    return codeFor(party.code()).equals(party.code())
        ? new TaskOwner(party.code(), party.displayText())
        : BUSINESS_UNIT;
  }

  /**
   * Returns the code of the owner of a party's work. A group cannot own a task, because each member
   * would leave it to the others, and an outside body has no account.
   */
  public static String codeFor(String partyCode) {
    boolean shared =
        partyCode.startsWith("body:")
            || partyCode.startsWith("tag:")
            || UNNAMED_PARTIES.contains(partyCode);
    return shared ? BUSINESS_UNIT.code() : partyCode;
  }

  /** Returns the business unit, under the name of the outside body whose reply it will record. */
  static TaskOwner awaiting(Owner outside) {
    return new TaskOwner(BUSINESS_UNIT.code(), outside.displayText());
  }

  static TaskOwner of(PersonId person, String part) {
    return new TaskOwner(codeOf(person), part);
  }

  /** Returns the code of a person's own tasks. It is a digest, because an id may be too long. */
  public static String codeOf(PersonId person) {
    return PERSON + UUID.nameUUIDFromBytes(person.value().getBytes(StandardCharsets.UTF_8));
  }

  /** Whether the task was given to this person by name, rather than through a role. */
  public boolean is(PersonId person) {
    return (code.startsWith(PERSON) && code.equals(codeOf(person)))
        || code.equals(Owner.FamilyContact.of(person).code());
  }

  public boolean isBusinessUnit() {
    return code.equals(BUSINESS_UNIT.code());
  }

  /** Returns the id of the agency, if it is one. */
  public Optional<String> agency() {
    return StepDeadline.agencyOf(code);
  }

  /**
   * Finds the post, group or chair that it is. Posts come from appointments, because a case can
   * follow an earlier policy whose post today's policy lacks. A post that no one has held is not
   * found.
   */
  public Optional<Owner> partyIn(Owner.ResolutionContext seats) {
    Stream<Owner> posts =
        seats.appointments().all().stream().map(Appointment::holding).flatMap(this::holderOf);
    Stream<Owner> groups =
        seats.bodies().keySet().stream()
            .flatMap(
                body -> Stream.of(new Owner.OfBody(body, name), new Owner.ChairOf(body, name)));
    return Stream.concat(posts, groups).filter(party -> party.code().equals(code)).findFirst();
  }

  private Stream<Owner> holderOf(Holding holding) {
    if (holding instanceof HoldsPost held) {
      return Stream.of(new Owner.HolderOf(held.post(), name));
    }
    return holding instanceof HoldsReviewRole role
        ? Stream.of(new Owner.HolderOf(role.post(), name))
        : Stream.empty();
  }

  /** Returns the name as it stands alone, such as "Business unit". */
  public String label() {
    return Sentence.capitalise(name.startsWith(ARTICLE) ? name.substring(ARTICLE.length()) : name);
  }

  /** Whether it is a named person, rather than a role or an agency. */
  public boolean isPerson() {
    return code.startsWith(PERSON) || Owner.FamilyContact.withCode(code).isPresent();
  }
}
